package dev.ordeal.simulator.thread;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Records the steps of a simulation, by which two runs are compared. */
public final class StepTrace {
  private static final int FIRST_SIZE = 1 << 12;
  private static final double SECOND = 1e9;

  private final List<String> names = new ArrayList<>();
  private int[] threads = new int[FIRST_SIZE];
  private long[] times = new long[FIRST_SIZE];
  private int steps;
  private long hash = 0xcbf29ce484222325L;

  void step(long now, SimulatedThread thread) {
    if (steps == threads.length) {
      threads = Arrays.copyOf(threads, 2 * steps);
      times = Arrays.copyOf(times, 2 * steps);
    }
    int number = thread.number();
    threads[steps] = number;
    times[steps] = now;
    steps++;
    hash = (hash ^ number) * 0x100000001b3L;
    hash = (hash ^ now) * 0x100000001b3L;
    while (names.size() <= number) {
      names.add(null);
    }
    if (names.get(number) == null) {
      names.set(number, thread.toString());
    }
  }

  /** Returns the number of steps so far. */
  public int steps() {
    return steps;
  }

  /** Returns the number of steps that began until a time. */
  public int stepsUntil(long nanos) {
    int index = Arrays.binarySearch(times, 0, steps, nanos);
    return index < 0 ? -index - 1 : index + 1;
  }

  /** Returns a number that depends on which threads ran, in which order and when. */
  public long hash() {
    return hash;
  }

  /** Returns each step in words: the virtual time, the process and its thread. */
  public List<String> inWords() {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return String.format(
            Locale.ROOT, "%.7f s %s", times[index] / SECOND, names.get(threads[index]));
      }

      @Override
      public int size() {
        return steps;
      }
    };
  }
}
