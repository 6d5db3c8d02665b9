package dev.ordeal.runner.walk;

import dev.ordeal.simulator.event.ProgramEvent;

/** When a fault of a scenario lands. */
public sealed interface Trigger {
  /** Returns it as in a scenario: {@code at 1.5s}, or {@code after shop send "main*" #3}. */
  String words();

  /** A time since the first step, or since a test first allowed faults. */
  record AtTime(long nanos) implements Trigger {
    @Override
    public String words() {
      return "at " + TimeText.of(nanos);
    }
  }

  /** A node's nth event of a kind, where n is {@code count}. */
  record AtEvent(String node, EventKind kind, int count) implements Trigger {
    @Override
    public String words() {
      return StepText.event(node, kind, count);
    }

    public boolean counts(ProgramEvent event) {
      return node.equals(event.host()) && kind.matches(event);
    }
  }
}
