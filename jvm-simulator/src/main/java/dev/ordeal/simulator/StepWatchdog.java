package dev.ordeal.simulator;

import dev.ordeal.simulator.race.Switch;
import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Ends the JVM if a thread of a program works without end inside the JDK, or blocks the thread that
 * runs the simulation. Nothing else could stop it, and the trial would hang.
 */
final class StepWatchdog implements AutoCloseable {
  /**
   * For how many seconds of processor time a thread may work without a wait, and how many times in
   * a row the watchdog may find it blocked.
   */
  private static final String PROPERTY = "ordeal.longest-step";

  private static final long MOST_SECONDS = 60;

  /**
   * A switch may have stopped the owner of the monitor, and a search should lose little by that.
   */
  private static final long SECONDS_AFTER_SWITCH = 3;

  private static final long LOOK_MILLIS = 1_000;
  private static final int EXIT_FAILED = 255;

  private final ThreadLoop loop;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final long mostSeconds = Long.getLong(PROPERTY, MOST_SECONDS);
  private final long mostNanos = TimeUnit.SECONDS.toNanos(mostSeconds);
  private final Thread watcher = new Thread(this::watch, "ordeal-step-watchdog");

  StepWatchdog(ThreadLoop loop) {
    this.loop = loop;
    watcher.setDaemon(true);
    watcher.start();
  }

  private void watch() {
    int steps = 0;
    // The runner may have run earlier trials.
    long begun = workedNanos();
    int blocked = 0;
    try {
      while (true) {
        Thread.sleep(LOOK_MILLIS);
        SimulatedThread current = loop.current();
        long worked = workedNanos();
        if (current == null || loop.trace().steps() != steps) {
          steps = loop.trace().steps();
          begun = worked;
          blocked = 0;
          continue;
        }
        // A thread that only waits for a processor or a disk is runnable, so a busy machine is no
        // harm.
        blocked = loop.runner().getState() == Thread.State.RUNNABLE ? 0 : blocked + 1;
        if (worked - begun > mostNanos) {
          end(current, "works without end");
        } else if (loop.hasSuspended() && blocked > SECONDS_AFTER_SWITCH) {
          Runtime.getRuntime().halt(Switch.EXIT_STUCK);
        } else if (blocked > mostSeconds) {
          end(current, "waits for another thread in a class initialiser or a native method");
        }
      }
    } catch (InterruptedException e) {
      // The simulation is over.
    }
  }

  /** Returns the runner's processor time, since real time says nothing on a busy machine. */
  private long workedNanos() {
    return threads.getThreadCpuTime(loop.runner().threadId());
  }

  private void end(SimulatedThread thread, String problem) {
    StringBuilder message = new StringBuilder();
    message.append("ordeal: simulated thread ").append(thread).append(' ');
    message.append(problem).append(":\n");
    // The runner itself loads a program's classes, without a virtual thread.
    Thread stuck = Objects.requireNonNullElse(thread.virtual(), loop.runner());
    try {
      for (StackTraceElement frame : stuck.getStackTrace()) {
        message.append("    at ").append(frame).append('\n');
      }
    } catch (RuntimeException e) {
      // The thread still runs. Without its stack, the JVM must end all the same.
      message.append("    its stack cannot be read: ").append(e).append('\n');
    }
    System.err.print(message);
    Runtime.getRuntime().halt(EXIT_FAILED);
  }

  @Override
  public void close() {
    watcher.interrupt();
  }
}
