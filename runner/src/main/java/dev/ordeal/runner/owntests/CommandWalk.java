package dev.ordeal.runner.owntests;

import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;

/** A random walk with test commands in place of its reads and writes. */
public record CommandWalk(Walk rounds, CommandDraw draw) implements Walk {
  /** A command need not wait for a failover as a write does, so pauses of up to 12.8 s do. */
  private static final int FAILOVER_LENGTHS = 9;

  private static final int IDLE_LENGTHS = 5;

  @Override
  public Steps begin(Position position) {
    return new Run(position);
  }

  @Override
  public boolean guesses() {
    return true;
  }

  private final class Run implements Steps {
    private final Position position;
    private final Steps steps;

    /** A command is drawn only when it is due, since it depends on those that still run. */
    private final Deque<Supplier<WalkStep>> due = new ArrayDeque<>();

    private boolean hadFault;
    private boolean haveNodesChanged;
    private boolean isOver;

    Run(Position position) {
      this.position = position;
      this.steps = rounds.begin(position);
      draw.first().ifPresent(first -> due.add(() -> new WalkStep.Run(first, true)));
      addCommand(draw.oneIn(2));
    }

    @Override
    public Optional<WalkStep> next() {
      if (position.sprung()) {
        due.clear();
      }
      if (due.isEmpty() && !isOver) {
        steps
            .next()
            .filter(any -> !(hadFault && draw.isUsedUp()))
            .ifPresentOrElse(this::add, this::addLast);
      }
      return Optional.ofNullable(due.poll()).map(Supplier::get);
    }

    private void add(WalkStep step) {
      if (step instanceof WalkStep.Send || step instanceof WalkStep.PauseClients) {
        addCommand(false);
      } else if (step.isOfClients()) {
        if (haveNodesChanged) {
          due.add(() -> new WalkStep.Wait(draw.pauseNanos(FAILOVER_LENGTHS)));
        }
        haveNodesChanged = false;
        addCommand(!draw.oneIn(4));
      } else {
        due.add(() -> step);
        hadFault |= step instanceof WalkStep.Out;
        haveNodesChanged |= !step.nodes().isEmpty();
        if (step instanceof WalkStep.Out && draw.oneIn(3)) {
          addCommand(false);
        }
      }
    }

    private void addCommand(boolean waits) {
      due.add(() ->
          draw.next(position.in(), waits)
              .map(WalkStep.class::cast)
              .orElseGet(() -> new WalkStep.Wait(draw.pauseNanos(IDLE_LENGTHS))));
    }

    private void addLast() {
      isOver = true;
      position.removeTraps();
      draw.last().ifPresent(last -> due.add(() -> last));
    }
  }
}
