package dev.ordeal.simulator.linux.ptrace;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Stops a thread that computes for long without a system call. It counts processor time, so a busy
 * machine makes no difference.
 */
public final class SpinWatchdog {
  private static final long LOOK_NANOS = 20_000_000;
  private static final long FIRST_PATIENCE_NANOS = 15_000_000;
  private static final int CPUCLOCK_SCHED = 2;

  /** The run of one thread from a system call to the next. */
  public static final class Run {
    private final int process;
    private final int thread;
    private volatile long usedNanos;

    private Run(Tracee tracee) {
      process = tracee.process();
      thread = tracee.id();
    }

    /** Returns the processor time that it had used when the watchdog last stopped it. */
    public long usedNanos() {
      return usedNanos;
    }
  }

  private final NativeAccess linux;
  private final NativeBuffer time;
  private volatile boolean closed;
  private volatile Run current;

  private SpinWatchdog(NativeAccess linux) {
    this.linux = linux;
    time = new NativeBuffer(linux);
  }

  /** Starts a watchdog, whose thread uses this way to the kernel. */
  public static SpinWatchdog start(NativeAccess linux) {
    SpinWatchdog watchdog = new SpinWatchdog(linux);
    Thread thread = new Thread(null, watchdog::watch, "ordeal-spin-watchdog", 0, false);
    thread.setContextClassLoader(null);
    thread.setDaemon(true);
    thread.start();
    return watchdog;
  }

  /** Watches a thread until {@link #end}. It may get a SIGSTOP, even a little later. */
  public Run begin(Tracee tracee) {
    Run run = new Run(tracee);
    current = run;
    return run;
  }

  /** Tells that the thread has stopped. */
  public void end() {
    current = null;
  }

  /** Ends its thread. */
  public void close() {
    closed = true;
  }

  private void watch() {
    Run seen = null;
    long begun = 0;
    while (!closed) {
      LockSupport.parkNanos(LOOK_NANOS);
      Run run = current;
      if (run == null) {
        continue;
      }
      long now = processorNanos(run.process);
      if (run != seen) {
        seen = run;
        begun = now;
      } else if (run == current && now - begun > FIRST_PATIENCE_NANOS + run.usedNanos * 3 / 2) {
        run.usedNanos = now - begun;
        linux.call(Sys.TGKILL, run.process, run.thread, Tracee.SIGSTOP, 0);
      }
    }
    time.close();
  }

  private long processorNanos(int process) {
    long at = time.rest();
    linux.call(Sys.CLOCK_GETTIME, (~process << 3) | CPUCLOCK_SCHED, at, 0, 0);
    return TimeUnit.SECONDS.toNanos(time.longAt(at)) + time.longAt(at + Long.BYTES);
  }
}
