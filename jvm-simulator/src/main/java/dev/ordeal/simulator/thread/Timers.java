package dev.ordeal.simulator.thread;

import java.util.List;
import java.util.PriorityQueue;

/** The timers that are still to run. */
@SuppressWarnings("ReferenceEquality")
final class Timers {
  private static final int FEW = 1_000;

  private final PriorityQueue<Timer> queue = new PriorityQueue<>();
  private long number;
  private int cancelled;

  /** Adds one; {@code owner} is null unless a thread of it waits. */
  Timer add(long atNanos, ThreadOwner owner, Runnable body) {
    Timer timer = new Timer(this, atNanos, owner, number++, body);
    queue.add(timer);
    return timer;
  }

  /** Lets the timers of an owner run earlier, but not before now. */
  void hasten(ThreadOwner owner, long nanos, long now) {
    List<Timer> own = queue.stream().filter(timer -> timer.owner() == owner).toList();
    queue.removeIf(timer -> timer.owner() == owner);
    own.forEach(timer -> timer.hasten(nanos, now));
    queue.addAll(own);
  }

  /** Returns the timer that is due first; null if there is none. */
  Timer first() {
    while (!queue.isEmpty() && queue.peek().isCancelled()) {
      queue.poll();
      cancelled--;
    }
    return queue.peek();
  }

  void removeFirst() {
    queue.poll();
  }

  /** Most time-outs are cancelled long before they are due, so remove them now and then. */
  void cancelled() {
    cancelled++;
    if (cancelled > FEW && cancelled > queue.size() / 2) {
      queue.removeIf(Timer::isCancelled);
      cancelled = 0;
    }
  }

  /** Removes the timers of an owner that has ended, since each of them leads to all its classes. */
  void remove(ThreadOwner owner) {
    queue.removeIf(timer -> timer.isCancelled() || timer.owner() == owner);
    cancelled = 0;
  }

  void clear() {
    queue.clear();
    cancelled = 0;
  }
}
