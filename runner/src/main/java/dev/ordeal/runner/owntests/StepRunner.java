package dev.ordeal.runner.owntests;

import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.walk.WalkStep;
import java.util.function.Consumer;

/** Takes the steps of a walk that run the user's tests. */
public interface StepRunner {
  void take(WalkStep step, Runnable then);

  /** Hears of each step of the walk before it is taken. */
  default void taking(WalkStep step) {}

  /** Hears that a fault is about to be injected, which {@code inject} does. */
  default void injecting(Runnable inject) {
    inject.run();
  }

  /** Takes such a step, and describes its kill to {@code killed} as soon as that has happened. */
  default void interruptStart(
      WalkStep.InterruptStart step, Consumer<String> killed, Runnable then) {
    throw new UnsupportedOperationException("only ordinary tests can judge a first start");
  }

  /** Returns by how much a wait must be shorter, because the step before it has begun late. */
  default long lateNanos() {
    return 0;
  }

  /** Returns how often the latest step that breaks a call has broken it. */
  default int brokenCalls() {
    return 0;
  }

  /** Hears that a node is about to be stopped gracefully, which {@code stop} does. */
  default void stopping(String node, Runnable stop) {
    stop.run();
  }

  default void stopped(String node) {}

  /** Hears that a new container lacks what the old one had written. */
  default void discarded(DiscardedFiles files) {}
}
