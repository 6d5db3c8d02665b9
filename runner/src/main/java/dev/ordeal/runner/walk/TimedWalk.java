package dev.ordeal.runner.walk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Injects faults on a timer while the workload runs at its own rate. In half of the pauses, a trap
 * may bring the next fault forward to an event.
 *
 * @param choices the nodes, faults, time limit and seed
 * @param intervalNanos the mean length of a fault, and of the pause before it
 */
public record TimedWalk(RandomWalk choices, long intervalNanos) implements Walk {
  @Override
  public Steps begin(Position position) {
    return new Run(position);
  }

  @Override
  public boolean guesses() {
    return true;
  }

  @Override
  public boolean drivesClients() {
    return false;
  }

  private final class Run implements Steps {
    private final Position position;
    private final StepDraw draw;
    private final Deque<WalkStep> steps = new ArrayDeque<>();
    private boolean isDue;

    Run(Position position) {
      this.position = position;
      this.draw = new StepDraw(choices, position);
    }

    @Override
    public Optional<WalkStep> next() {
      if (steps.isEmpty() && position.nowNanos() < choices.untilNanos()) {
        if (isDue) {
          holdFault();
        } else {
          healAndSetTraps();
        }
        isDue = !isDue;
        long drawn = intervalNanos / 4 * (1 + draw.below(7));
        steps.add(new WalkStep.Wait(Math.min(drawn, choices.untilNanos() - position.nowNanos())));
      }
      return Optional.ofNullable(steps.poll());
    }

    private void healAndSetTraps() {
      List<String> out =
          choices.nodes().stream().filter(node -> !position.in().contains(node)).toList();
      if (!out.isEmpty()) {
        steps.addAll(List.of(new WalkStep.Fast(), new WalkStep.Back(out)));
      }
      if (draw.oneIn(2)) {
        steps.addAll(draw.traps(position.eventKinds(), choices.nodes(), out));
      }
    }

    private void holdFault() {
      position.removeTraps();
      if (position.in().size() == choices.nodes().size()) {
        steps.add(new WalkStep.Out(draw.way(), List.of(draw.any(choices.nodes()))));
      }
      steps.addAll(draw.slow(choices.nodes()));
      if (!choices.injected().isEmpty() && draw.oneIn(2)) {
        steps.add(draw.injection(draw.any(choices.injected()), choices.nodes()));
      }
    }
  }
}
