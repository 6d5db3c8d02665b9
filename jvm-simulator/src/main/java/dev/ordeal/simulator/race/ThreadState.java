package dev.ordeal.simulator.race;

import dev.ordeal.simulator.thread.SimulatedThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** What {@link Sharing} knows of a thread. */
@SuppressWarnings("ReferenceEquality")
final class ThreadState {
  private static final Object[] NONE = {};

  final SimulatedThread thread;

  /** The thread that started it; null if that is unknown. */
  private final ThreadState parent;

  /** How many uses there had been by then. */
  private final long born;

  /** Nobody tells of the end of a lock, so it is looked for at the thread's next place. */
  private final List<Object> locks = new ArrayList<>();

  /** How many tasks of a pool it has begun. */
  int tasks;

  /** Its last place; null before the first. */
  PlaceState last;

  long lastPass;

  ThreadState(SimulatedThread thread, ThreadState parent, long born) {
    this.thread = thread;
    this.parent = parent;
    this.born = born;
  }

  /** Returns whether the other thread started this one, or an ancestor, after that use. */
  boolean isStartedAfter(ThreadState other, long use) {
    for (ThreadState each = this; each != null && each.born >= use; each = each.parent) {
      if (each.parent == other) {
        return true;
      }
    }
    return false;
  }

  boolean holds(Object lock) {
    for (int i = 0; i < locks.size(); i++) {
      if (locks.get(i) == lock) {
        return true;
      }
    }
    return false;
  }

  void take(Object lock) {
    locks.add(lock);
  }

  /** Must be called by the thread itself. */
  void dropReleased() {
    for (int i = locks.size() - 1; i >= 0; i--) {
      if (!isHeld(locks.get(i))) {
        locks.remove(i);
      }
    }
  }

  /** A subclass of a lock is not asked, since its code would change the trace. */
  private static boolean isHeld(Object lock) {
    if (lock.getClass() == ReentrantLock.class) {
      return ((ReentrantLock) lock).isHeldByCurrentThread();
    }
    return lock.getClass() == ReentrantReadWriteLock.WriteLock.class
        ? ((ReentrantReadWriteLock.WriteLock) lock).isHeldByCurrentThread()
        : Thread.holdsLock(lock);
  }

  Object[] locks() {
    return locks.toArray(NONE);
  }
}
