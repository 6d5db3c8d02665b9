package dev.ordeal.harness.environment.traced;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ends programs that never come to rest, such as one in an endless loop. The tracer cannot: it
 * waits for the program. What counts is processor time, so a busy machine makes no difference.
 */
final class Watchdog implements AutoCloseable {
  private static final long LOOK_MILLIS = 500;

  private final Duration patience;
  private final long tracer = Thread.currentThread().getId();
  private final ScheduledExecutorService looks =
      Executors.newSingleThreadScheduledExecutor(
          look -> {
            Thread thread = new Thread(look, "ordeal-watchdog");
            thread.setDaemon(true);
            return thread;
          });

  /** Changes whenever a program begins to run or has come to rest. */
  private volatile long turns;

  private volatile TracedProgram running;
  private long turnSeen;
  private long usedBefore;

  /**
   * Creates a watchdog for the calling thread, which traces the programs.
   *
   * @param patience the processor time that a program may use before it comes to rest
   */
  Watchdog(Duration patience) {
    this.patience = patience;
    ScheduledFuture<?> unused =
        looks.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the tracer changes it.
  void runs(TracedProgram program) {
    running = program;
    turns++;
  }

  void rests() {
    running = null;
  }

  private void look() {
    TracedProgram program = running;
    long turn = turns;
    if (program == null) {
      return;
    }
    long used = usedNanos(program);
    if (turn != turnSeen) {
      turnSeen = turn;
      usedBefore = used;
    } else if (used - usedBefore > patience.toNanos()) {
      program.giveUp();
    }
  }

  /** The tracer uses processor time, too, while the program waits for something unknown. */
  private long usedNanos(TracedProgram program) {
    return program
            .processes()
            .map(each -> each.info().totalCpuDuration().orElse(Duration.ZERO))
            .reduce(Duration.ZERO, Duration::plus)
            .toNanos()
        + ManagementFactory.getThreadMXBean().getThreadCpuTime(tracer);
  }

  @Override
  public void close() {
    looks.shutdownNow();
  }
}
