package dev.ordeal.environments;

import dev.ordeal.nemesis.Scheduler;
import java.util.Arrays;

/**
 * A priority queue of tasks, ordered by due time and then by insertion. It is a heap with four
 * children per task, because event loops spend most of their time here. A cancelled task is removed
 * at once: most timeouts are cancelled long before they are due, and would make the heap deep. Not
 * thread-safe.
 */
public final class TimerQueue {
  private static final int INITIAL_CAPACITY = 256;

  /** Comparing four children takes about as long as comparing two. */
  private static final int WIDTH = 4;

  /** The index of a task that is no longer in the queue. */
  private static final int REMOVED = -1;

  /** A task with its due time. */
  public static final class Task implements Scheduler.Timer {
    private final TimerQueue queue;
    private final long at;
    private final long order;
    private final Runnable body;
    private int index;

    private Task(TimerQueue queue, long at, long order, Runnable body) {
      this.queue = queue;
      this.at = at;
      this.order = order;
      this.body = body;
    }

    /** Returns the due time. */
    public long at() {
      return at;
    }

    /** Returns what to run. */
    public Runnable body() {
      return body;
    }

    @Override
    public void cancel() {
      if (index != REMOVED) {
        queue.remove(this);
      }
    }
  }

  /** No task is due before its parent. The children of {@code i} start at {@code WIDTH * i + 1}. */
  private Task[] heap = new Task[INITIAL_CAPACITY];

  /** The due times of the same tasks, in an array of their own to save memory accesses. */
  private long[] times = new long[INITIAL_CAPACITY];

  private int size;
  private long added;

  /** Adds a task. */
  public Task add(long at, Runnable body) {
    Task task = new Task(this, at, added++, body);
    if (size == heap.length) {
      heap = Arrays.copyOf(heap, 2 * size);
      times = Arrays.copyOf(times, 2 * size);
    }
    rise(task, size++);
    return task;
  }

  /** Returns the number of tasks. */
  public int size() {
    return size;
  }

  /** Returns the first task without removing it, or null if the queue is empty. */
  public Task first() {
    return heap[0];
  }

  /** Removes the first task; the queue must not be empty. */
  public void removeFirst() {
    remove(heap[0]);
  }

  private void remove(Task task) {
    int index = task.index;
    task.index = REMOVED;
    Task last = heap[--size];
    heap[size] = null;
    if (last == task) {
      return;
    }
    if (index > 0 && isBefore(last, (index - 1) / WIDTH)) {
      rise(last, index);
    } else {
      sink(last, index);
    }
  }

  private void rise(Task task, int from) {
    int index = from;
    while (index > 0) {
      int parent = (index - 1) / WIDTH;
      if (!isBefore(task, parent)) {
        break;
      }
      put(heap[parent], index);
      index = parent;
    }
    put(task, index);
  }

  private void sink(Task task, int from) {
    int index = from;
    for (int child = WIDTH * index + 1; child < size; child = WIDTH * index + 1) {
      int least = child;
      int end = Math.min(child + WIDTH, size);
      for (int other = child + 1; other < end; other++) {
        if (times[other] < times[least]
            || (times[other] == times[least] && heap[other].order < heap[least].order)) {
          least = other;
        }
      }
      if (isBefore(task, least)) {
        break;
      }
      put(heap[least], index);
      index = least;
    }
    put(task, index);
  }

  /** Returns whether a task is due before the one at an index; no two tasks are equal. */
  private boolean isBefore(Task task, int index) {
    long time = times[index];
    return task.at != time ? task.at < time : task.order < heap[index].order;
  }

  private void put(Task task, int index) {
    heap[index] = task;
    times[index] = task.at;
    task.index = index;
  }
}
