package dev.ordeal.simulator.thread;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Which lock a thread waits for without a time-out, and which monitors it holds. Only the JDK's
 * private means for thread dumps know the monitors of a virtual thread. Written for JDK 25.
 *
 * @param wanted the monitor that it waits for; null for a lock of {@code java.util.concurrent}
 * @param owner who holds such a lock; null for a monitor, and for a lock that only readers hold
 */
@SuppressWarnings("ReferenceEquality")
record Locks(SimulatedThread thread, Object wanted, Thread owner, List<Object> monitors) {
  private static final String SNAPSHOT = "jdk.internal.vm.ThreadSnapshot";

  /** Returns whether a thread waits for a lock, which is much cheaper than {@link #of}. */
  static boolean areAwaitedBy(SimulatedThread thread) {
    Thread.State state = thread.virtual().getState();
    Object blocker = LockSupport.getBlocker(thread.virtual());
    // Other synchronizers may be released by a thread that is not their owner.
    Class<?> lock = blocker == null ? null : blocker.getClass().getNestHost();
    return state == Thread.State.BLOCKED
        || (state == Thread.State.WAITING
            && (lock == ReentrantLock.class || lock == ReentrantReadWriteLock.class));
  }

  /** Looks at a thread that waits for a lock. */
  static Locks of(SimulatedThread thread) {
    return of(thread, true);
  }

  /** Looks only at the monitors that a thread holds; the thread need not be waiting for a lock. */
  static Locks heldBy(SimulatedThread thread) {
    return of(thread, false);
  }

  private static Locks of(SimulatedThread thread, boolean waits) {
    try {
      var take = Class.forName(SNAPSHOT).getDeclaredMethod("of", Thread.class);
      take.setAccessible(true);
      Object snapshot = take.invoke(null, thread.virtual());
      Object blocker = read(snapshot.getClass(), snapshot, "blocker");
      Object wanted = blocker == null ? null : read(blocker.getClass(), blocker, "obj");
      List<Object> monitors = new ArrayList<>();
      for (Object lock : (Object[]) read(snapshot.getClass(), snapshot, "locks")) {
        monitors.add(read(lock.getClass(), lock, "obj"));
      }
      // After Object.wait, a thread is still within the block of the monitor that it wants.
      monitors.removeIf(monitor -> monitor == null || monitor == wanted);
      if (!waits || thread.virtual().getState() == Thread.State.BLOCKED) {
        return new Locks(thread, wanted, null, monitors);
      }
      Object owner =
          read(
              AbstractOwnableSynchronizer.class,
              LockSupport.getBlocker(thread.virtual()),
              "exclusiveOwnerThread");
      return new Locks(thread, null, (Thread) owner, monitors);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK does not show the locks of its threads", e);
    }
  }

  private static Object read(Class<?> type, Object object, String name)
      throws ReflectiveOperationException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(object);
  }

  /** Returns whether the other thread holds the lock that this one waits for. */
  boolean waitsFor(Locks other) {
    return other.thread.virtual() == owner
        || other.monitors.stream().anyMatch(monitor -> monitor == wanted);
  }
}
