package dev.ordeal.search.explorer;

import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Prints a status line whenever a long task has been silent for a while. Thread-safe. */
public final class Heartbeat implements AutoCloseable {
  private static final long QUIET_NANOS = 30_000_000_000L;
  private static final long TICK_MILLIS = 1_000;

  private final Timer ticker = new Timer("ordeal-status", /* isDaemon= */ true);
  private final Consumer<String> out;
  private final LongSupplier clock;
  private final long startNanos;
  private long quietNanos = QUIET_NANOS;
  private long printedNanos;
  private String status;
  private boolean isClosed;

  Heartbeat(String status, Consumer<String> out, LongSupplier clock) {
    this.status = status;
    this.out = out;
    this.clock = clock;
    startNanos = clock.getAsLong();
    printedNanos = startNanos;
  }

  /** Starts a heartbeat on a background thread. */
  public static Heartbeat start(String status, Consumer<String> out) {
    Heartbeat heartbeat = new Heartbeat(status, out, System::nanoTime);
    heartbeat.ticker.schedule(
        new TimerTask() {
          @Override
          public void run() {
            heartbeat.printIfQuiet();
          }
        },
        TICK_MILLIS,
        TICK_MILLIS);
    return heartbeat;
  }

  /** Runs a task, and prints a fixed status while it lasts. */
  public static <T> T during(String status, Consumer<String> out, Supplier<T> work) {
    Heartbeat heartbeat = start(status, out);
    try (heartbeat) {
      return work.get();
    }
  }

  public synchronized void setStatus(String words) {
    status = words;
  }

  /** Sets how long it waits, for a task that prints its own progress. */
  public synchronized void setQuiet(Duration time) {
    quietNanos = time.toNanos();
  }

  /** Restarts the wait; call it after printing anything else. */
  public synchronized void postpone() {
    printedNanos = clock.getAsLong();
  }

  synchronized void printIfQuiet() {
    if (!isClosed && clock.getAsLong() - printedNanos >= quietNanos) {
      print();
    }
  }

  public synchronized void print() {
    postpone();
    out.accept(
        "after %s s: %s"
            .formatted(Duration.ofNanos(printedNanos - startNanos).toSeconds(), status));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    ticker.cancel();
  }
}
