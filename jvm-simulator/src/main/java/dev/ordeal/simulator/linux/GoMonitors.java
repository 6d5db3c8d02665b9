package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Registers;
import dev.ordeal.simulator.linux.ptrace.Sys;

/**
 * Lets the monitor threads of Go (sysmon) sleep while they have nothing to do. Their job is to step
 * in when a goroutine blocks its thread or runs for long, and the kernel sees both. Left alone,
 * they make a third of a server's system calls.
 */
final class GoMonitors {
  /** No other thread of Go's runtime sleeps for exactly so long. */
  private static final long NAP_NANOS = 20_000;

  private static final long LONGEST_SLEEP_NANOS = 1_000_000_000;

  /** A monitor takes the processor from a blocked thread at its second look. */
  private static final long AFTER_FORCE_NANOS = 1_500_000;

  /** It preempts a goroutine after 10 ms. */
  private static final long AFTER_WAIT_NANOS = 25_000_000;

  private static final int CALLS_OF_LONG_RUN = 2_000;
  private static final int FUTEX_WAIT_PRIVATE = 0x80;

  private final Kernel kernel;
  private Deadline needed = new Deadline(0);
  private int alerts;
  private int callsSinceIdle;

  GoMonitors(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Precedes a sleep. If that is the nap of a monitor, this waits until the monitor is needed. */
  void beforeSleep(Task task, long nanos) {
    if (nanos == NAP_NANOS && task.process().isGo()) {
      task.process().adoptMonitor(task);
      int seen = alerts;
      if (task.process().isMonitor(task) && kernel.clocks().until(needed) == 0) {
        task.awaitUninterruptibly(
            () -> alerts != seen || task.signals().interrupt(),
            kernel.clocks().after(LONGEST_SLEEP_NANOS));
      }
    }
  }

  /** A thread makes a system call. */
  void called() {
    if (++callsSinceIdle % CALLS_OF_LONG_RUN == 0) {
      alert(AFTER_WAIT_NANOS);
    }
  }

  /** A thread is about to wait for the disk. */
  void forces() {
    alert(AFTER_FORCE_NANOS);
  }

  /** A thread is about to wait for anything else, or to rest from a spin. */
  void waits(Task task) {
    if (task.process().isGo() && !task.process().isMonitor(task)) {
      if (isIdle(task.tracee().registers())) {
        callsSinceIdle = 0;
      } else {
        alert(AFTER_WAIT_NANOS);
      }
    }
  }

  /** Returns whether a thread is in one of the calls in which the runtime waits for work. */
  private static boolean isIdle(Registers registers) {
    long call = registers.get(Registers.CALL);
    return call == Sys.EPOLL_PWAIT.number()
        || (call == Sys.FUTEX.number() && (int) registers.argument(1) == FUTEX_WAIT_PRIVATE);
  }

  private void alert(long nanos) {
    if (kernel.clocks().until(needed) < nanos) {
      needed = kernel.clocks().after(nanos);
    }
    alerts++;
    kernel.wakeReady();
  }
}
