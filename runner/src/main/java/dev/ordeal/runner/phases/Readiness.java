package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.nemesis.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Waits until nodes are ready or names those that are not; runs in the scheduler's thread.
 *
 * @param over whether the trial has ended
 */
public record Readiness(Scheduler scheduler, Deployment deployment, BooleanSupplier over) {
  private static final long POLL_NANOS = 200_000_000L;

  /**
   * Asks these nodes repeatedly until all are ready at the same time.
   *
   * @param late called with the nodes that are still not ready at the deadline, and the reasons
   */
  public void await(
      List<String> nodes, long deadlineNanos, Runnable ready, Consumer<Map<String, String>> late) {
    await(nodes, unready -> scheduler.now() >= deadlineNanos, ready, late);
  }

  /** Does the same, but gives up once {@code givesUp} accepts the nodes that are not ready. */
  public void await(
      List<String> nodes,
      Predicate<Map<String, String>> givesUp,
      Runnable ready,
      Consumer<Map<String, String>> late) {
    deployment
        .unready(nodes)
        .thenAccept(unready ->
            scheduler.execute(() -> {
              if (over.getAsBoolean()) {
                return;
              }
              if (unready.isEmpty()) {
                ready.run();
              } else if (givesUp.test(unready)) {
                late.accept(unready);
              } else {
                scheduler.schedule(
                    scheduler.now() + POLL_NANOS, () -> await(nodes, givesUp, ready, late));
              }
            }));
  }
}
