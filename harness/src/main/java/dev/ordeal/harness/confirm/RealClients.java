package dev.ordeal.harness.confirm;

import dev.ordeal.harness.runner.Stage;
import dev.ordeal.history.EventType;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Sends operations to real nodes. One that succeeded in the simulation is tried until it does. */
final class RealClients {
  private static final Executor SOON =
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

  /** A refusal such as that of a cas may be right, so it is not tried for long. */
  private static final long REFUSALS_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Stage stage;

  /** The last operation of each thread. */
  private final Map<Integer, CompletableFuture<Boolean>> last = new HashMap<>();

  private volatile boolean anySucceeded;

  RealClients(Stage stage) {
    this.stage = stage;
  }

  /** Sends an operation as soon as the thread is free; completes with whether it has succeeded. */
  CompletableFuture<Boolean> send(int thread, Move.Call call) {
    CompletableFuture<Boolean> done =
        last.getOrDefault(thread, CompletableFuture.completedFuture(true))
            .thenCompose(free -> attempt(thread, call, System.nanoTime()));
    last.put(thread, done);
    return done;
  }

  boolean anySucceeded() {
    return anySucceeded;
  }

  private CompletableFuture<Boolean> attempt(int thread, Move.Call call, long since) {
    return stage
        .invoke(thread, call.operation())
        .thenCompose(
            outcome -> {
              if (outcome == EventType.OK) {
                anySucceeded = true;
                return CompletableFuture.completedFuture(true);
              }
              long waited = System.nanoTime() - since;
              boolean again =
                  call.isRepeatable()
                      ? waited < Performance.PATIENCE_NANOS
                      : outcome == EventType.FAIL && waited < REFUSALS_NANOS;
              return again && call.success().isPresent()
                  ? CompletableFuture.runAsync(() -> {}, SOON)
                      .thenCompose(later -> attempt(thread, call, since))
                  : CompletableFuture.completedFuture(false);
            });
  }
}
