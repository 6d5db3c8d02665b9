package dev.ordeal.runner.cells;

import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.RoleEvent;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * A walk that runs the tests once to learn a service's events, such as an fsync or a log line, and
 * injects its fault at one of them in the next run.
 *
 * @param rest the steps that follow the fault
 */
record FaultAtEvent(WalkStep.Out fault, List<WalkStep> rest, long seed) implements Walk {
  @Override
  public Steps begin(Position position) {
    return new Run(position);
  }

  @Override
  public boolean guesses() {
    return true;
  }

  private final class Run implements Steps {
    private final Set<EventKind> seen = new LinkedHashSet<>();
    private final Deque<Supplier<WalkStep>> due = new ArrayDeque<>();

    Run(Position position) {
      due.add(() -> new WalkStep.Aimed(this::learn));
      due.add(() -> new WalkStep.RunSuite(true));
      due.add(this::trap);
      due.add(() -> new WalkStep.RunSuite(true));
      due.add(() -> {
        position.removeTraps();
        // If the event has not come again, the fault hits the idle service.
        return position.in().containsAll(fault.nodes()) ? fault : new WalkStep.Wait(0);
      });
      rest.forEach(step -> due.add(() -> step));
    }

    private Optional<WalkStep.Out> learn(String node, RoleEvent event, boolean isFirst) {
      if (fault.nodes().contains(node)) {
        seen.add(event.kind());
      }
      return Optional.empty();
    }

    private WalkStep trap() {
      Optional<EventKind> aim =
          seen.stream()
              .skip(new SplittableRandom(seed).nextInt(Math.max(1, seen.size())))
              .findFirst();
      return new WalkStep.Aimed((node, event, isFirst) ->
          aim.filter(event.kind()::equals)
              .filter(any -> fault.nodes().contains(node))
              .map(any -> fault));
    }

    @Override
    public Optional<WalkStep> next() {
      return Optional.ofNullable(due.poll()).map(Supplier::get);
    }
  }
}
