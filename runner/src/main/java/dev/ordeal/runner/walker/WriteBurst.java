package dev.ordeal.runner.walker;

import dev.ordeal.history.EventType;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps all free clients of some nodes writing. A client stops at its first write that times out.
 */
final class WriteBurst {
  /** Limits retries, because a follower may refuse every write immediately. */
  private static final int REFUSALS_MAX = 10;

  private final WalkClients.Request write;
  private final BooleanSupplier lasts;
  private final Runnable then;
  private Optional<String> server = Optional.empty();
  private int left;
  private int pending = 1;

  WriteBurst(WalkClients.Request write, BooleanSupplier lasts, int count, Runnable then) {
    this.write = write;
    this.lasts = lasts;
    this.left = count;
    this.then = then;
  }

  void begin(List<String> nodes) {
    for (String node : nodes) {
      while (send(node, 0)) {}
    }
    endOne();
  }

  private boolean send(String node, int refusals) {
    boolean isSent =
        left > 0
            && refusals < REFUSALS_MAX
            && lasts.getAsBoolean()
            && write.send(node, outcome -> answered(node, refusals, outcome));
    if (isSent) {
      left--;
      pending++;
    }
    return isSent;
  }

  private void answered(String node, int refusals, EventType outcome) {
    left += outcome == EventType.OK ? 0 : 1;
    if (outcome == EventType.OK) {
      server = Optional.of(node);
    }
    // The clients of a node that serves may have stopped while this write was still counted.
    boolean isPassedOn = server.filter(other -> !other.equals(node) && send(other, 0)).isPresent();
    if (!isPassedOn && outcome != EventType.INFO) {
      send(node, outcome == EventType.OK ? 0 : refusals + 1);
    }
    endOne();
  }

  private void endOne() {
    if (--pending == 0) {
      then.run();
    }
  }
}
