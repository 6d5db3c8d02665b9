package dev.ordeal.harness.confirm;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.SizedValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Sends operations to real nodes. One that succeeded in the simulation is retried until it
 * succeeds.
 */
final class RealClients {
  private static final Executor SOON =
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

  /**
   * How long a refused operation is retried. It is short, because a refusal may be correct, as for
   * a cas.
   */
  private static final long REFUSALS_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The number of real threads per simulated thread. The next takes over when one gets no answer.
   */
  static final int THREADS_EACH = 3;

  /**
   * The minimum client timeout. A write that times out may take effect at any later time, and so
   * could explain away a wrong answer.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(8);

  /** Above the values that workloads write. */
  private static final long OTHER_VALUES = 1_000_000;

  /** Invokes an operation in a real thread that has none pending. */
  interface Invoker {
    CompletableFuture<EventType> invoke(int thread, Operation operation);
  }

  private final Invoker stage;
  private final int threads;
  private final Map<Integer, Integer> turns = new HashMap<>();
  private final AtomicLong otherValue = new AtomicLong(OTHER_VALUES);

  /** The last operation of each thread. */
  private final Map<Integer, CompletableFuture<?>> last = new HashMap<>();

  /** The last attempt in each thread, which may be for the operation of another. */
  private final Map<Integer, CompletableFuture<EventType>> attempts = new HashMap<>();

  private volatile boolean anySucceeded;

  /** Prepares to use the threads of a plan. */
  RealClients(Invoker stage, int clients) {
    this.threads = clients / THREADS_EACH;
    this.stage = stage;
  }

  /** Sends an operation as soon as the thread is free; completes with whether it has succeeded. */
  CompletableFuture<Boolean> send(int simulated, Move.Call call) {
    return sendToAny(List.of(simulated), call).thenApply(OptionalInt::isPresent);
  }

  /**
   * Retries an operation in these threads in turn; completes with the one in which it succeeded.
   */
  CompletableFuture<OptionalInt> sendToAny(List<Integer> simulated, Move.Call call) {
    List<Integer> real =
        simulated.stream()
            .map(each -> each + threads * (turns.getOrDefault(each, 0) % THREADS_EACH))
            .toList();
    if (call.success().isEmpty()) {
      turns.merge(simulated.get(0), 1, Integer::sum);
    }
    CompletableFuture<OptionalInt> done =
        last.getOrDefault(real.get(0), CompletableFuture.completedFuture(true))
            .thenCompose(free -> attempt(real, 0, call, call.operation(), System.nanoTime()));
    last.put(real.get(0), done);
    return done;
  }

  private synchronized CompletableFuture<EventType> invoke(int thread, Operation operation) {
    CompletableFuture<EventType> outcome =
        attempts
            .getOrDefault(thread, CompletableFuture.completedFuture(EventType.OK))
            .thenCompose(free -> stage.invoke(thread, operation));
    attempts.put(thread, outcome);
    return outcome;
  }

  boolean anySucceeded() {
    return anySucceeded;
  }

  private CompletableFuture<OptionalInt> attempt(
      List<Integer> real, int turn, Move.Call call, Operation operation, long since) {
    int thread = real.get(turn % real.size());
    return invoke(thread, operation)
        .thenCompose(outcome -> {
          if (outcome == EventType.OK) {
            anySucceeded = true;
            return CompletableFuture.completedFuture(OptionalInt.of(thread % threads));
          }
          long waited = System.nanoTime() - since;
          boolean again =
              call.isRepeatable()
                  ? waited < RealReplay.TIMEOUT_NANOS
                  : outcome == EventType.FAIL && waited < REFUSALS_NANOS;
          return again && call.success().isPresent()
              ? CompletableFuture.runAsync(() -> {}, SOON)
                  .thenCompose(later ->
                      attempt(
                          real,
                          turn + 1,
                          call,
                          next(operation, outcome, otherValue::incrementAndGet),
                          since))
              : CompletableFuture.completedFuture(OptionalInt.empty());
        });
  }

  /**
   * Returns the operation to retry. A write with an unknown outcome would explain away a stale read
   * of its value, and the checker of transactions tells writers apart by their values. So both get
   * new values.
   */
  static Operation next(Operation tried, EventType outcome, LongSupplier unused) {
    if (tried.f().equals("txn") && tried.value() instanceof List<?> steps) {
      Map<Object, Long> renamed = new HashMap<>();
      UnaryOperator<Object> rename = old -> renamed.computeIfAbsent(old, any -> unused.getAsLong());
      return tried.withValue(steps.stream().map(step -> renamed((List<?>) step, rename)).toList());
    }
    Optional<SizedValue> sized = SizedValue.named(tried.value());
    if (outcome == EventType.INFO && sized.isPresent()) {
      return tried.withValue(new SizedValue(unused.getAsLong(), sized.get().bytes()).name());
    }
    return outcome == EventType.INFO && tried.f().equals("write") && tried.value() instanceof Number
        ? tried.withValue(unused.getAsLong())
        : tried;
  }

  /** A step is a function, a key and a value. A transfer's value is its number and an amount. */
  private static List<?> renamed(List<?> step, UnaryOperator<Object> rename) {
    if (step.get(0).equals("r")) {
      return step;
    }
    Object value =
        step.get(2) instanceof List<?> transfer
            ? List.of(rename.apply(transfer.get(0)), transfer.get(1))
            : rename.apply(step.get(2));
    return List.of(step.get(0), step.get(1), value);
  }
}
