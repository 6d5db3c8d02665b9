package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The threads and selectors that wait for something to change at a socket. */
class Waiters {
  private final List<Thread> threads = new ArrayList<>();
  private final List<SimulatedSelector> selectors = new ArrayList<>();
  private Runnable observer = () -> {};

  /**
   * Waits until something changes, or nothing does until the deadline. As in the JDK, an interrupt
   * ends the wait of virtual threads only; channels end it by closing themselves.
   *
   * @param deadline in virtual time; 0 for none
   * @return false if the deadline has passed
   * @throws InterruptedIOException if a virtual thread of the program is interrupted
   */
  final boolean await(long deadline) throws InterruptedIOException {
    ThreadLoop loop = CurrentLoop.get();
    if (deadline != 0 && loop.now() >= deadline) {
      return false;
    }
    Thread thread = Thread.currentThread();
    threads.add(thread);
    boolean interrupted = Thread.interrupted();
    if (interrupted && loop.current().visible() != thread) {
      // The interrupt has left a permit, with which every wait would end at once.
      LockSupport.unpark(thread);
      LockSupport.park();
    }
    if (deadline == 0) {
      LockSupport.park(this);
    } else {
      LockSupport.parkNanos(this, deadline - loop.now());
    }
    threads.remove(thread);
    if (interrupted) {
      thread.interrupt();
    }
    if (thread.isInterrupted() && loop.current().visible() == thread) {
      throw new InterruptedIOException("Closed by interrupt");
    }
    return true;
  }

  /** Wakes everybody; each looks for itself what has changed. */
  final void changed() {
    if (!threads.isEmpty()) {
      List.copyOf(threads).forEach(LockSupport::unpark);
    }
    selectors.forEach(SimulatedSelector::changed);
    observer.run();
  }

  /** Sets what else runs at each change. */
  final void observe(Runnable newObserver) {
    observer = newObserver;
  }

  final void add(SimulatedSelector selector) {
    selectors.add(selector);
  }

  final void remove(SimulatedSelector selector) {
    selectors.remove(selector);
  }

  /** Hands the waiting selectors over, when a socket becomes something else. */
  final void moveTo(Waiters other) {
    other.selectors.addAll(selectors);
    selectors.clear();
  }
}
