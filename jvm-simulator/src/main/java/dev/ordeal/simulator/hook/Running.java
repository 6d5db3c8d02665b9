package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.SimulatedThread;
import dev.ordeal.simulator.thread.ThreadLoop;

/** Finds out who calls a hook. */
final class Running {
  private Running() {}

  /** Returns the loop if a simulated thread calls, and null otherwise. */
  static ThreadLoop loop() {
    ThreadLoop loop = loopEvenForJvm();
    return loop == null || loop.current().isForJvm() ? null : loop;
  }

  /** Like {@link #loop}, but also returns the loop while the thread works for the whole JVM. */
  static ThreadLoop loopEvenForJvm() {
    ThreadLoop loop = CurrentLoop.get();
    return loop != null && loop.current() != null && loop.isInside() ? loop : null;
  }

  /** Returns the calling simulated thread; null if the caller is none. */
  static SimulatedThread thread() {
    ThreadLoop loop = loop();
    return loop == null ? null : loop.current();
  }

  /** Returns the process of the calling thread; null if the caller is not simulated. */
  static SimulatedProcess process() {
    SimulatedThread thread = thread();
    return thread == null ? null : (SimulatedProcess) thread.owner();
  }
}
