package dev.ordeal.harness.world.run;

import dev.ordeal.harness.walk.EventKind;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.TimeText;
import dev.ordeal.harness.walk.WalkStep;
import java.util.List;

/** When a fault lands. Time and events count only while the test allows faults. */
sealed interface Moment {

  /** Returns it as in a scenario: {@code at 1.5s}, or {@code after shop send "main*" #3}. */
  String words();

  /** A time since the test first allowed faults. */
  record AtTime(long nanos) implements Moment {
    @Override
    public String words() {
      return "at " + TimeText.of(nanos);
    }
  }

  /** A node's nth event of a kind, where n is {@code count}. */
  record AtEvent(String node, EventKind kind, int count) implements Moment {
    @Override
    public String words() {
      return StepText.event(node, kind, count);
    }
  }

  /**
   * Parses the text that {@link #words} returns.
   *
   * @throws IllegalArgumentException with one line that says what would be right
   */
  static Moment read(String words) {
    String[] parts = words.strip().split(" +", -1);
    if (parts.length == 2 && parts[0].equals("at")) {
      return new AtTime(TimeText.nanos(parts[1]));
    }
    if (parts.length > 2 && List.of("before", "after").contains(parts[0])) {
      WalkStep.AtEvent trap =
          (WalkStep.AtEvent) StepText.read(words + ": kill " + parts[1], List.of(parts[1]));
      return new AtEvent(trap.node(), trap.kind(), trap.count());
    }
    throw new IllegalArgumentException(
        "expected 'at 1.5s' or 'after shop send \"main*\" #3', found '" + words + "'");
  }
}
