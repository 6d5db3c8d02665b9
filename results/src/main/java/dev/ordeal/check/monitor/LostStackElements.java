package dev.ordeal.check.monitor;

import static dev.ordeal.check.calls.EventRanks.NEVER;
import static dev.ordeal.check.calls.EventRanks.NONE;

import dev.ordeal.check.calls.EventRanks;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Finds deadlines for the lost elements of a stack, and assigns them to pops with an unknown
 * result. A lost element was pushed, but no known pop returned it. It may have to be removed before
 * an element below it is popped, or before the stack is empty.
 */
final class LostStackElements {
  private final EventRanks ranks;
  private final ElementLifetimes lifetimes;
  private final int until;

  /** The lost elements. */
  private final int[] lost;

  /** For each element the moment when the stack must be empty next, or never. */
  private final int[] emptyDeadline;

  LostStackElements(EventRanks ranks, ElementLifetimes lifetimes, int until) {
    this.ranks = ranks;
    this.lifetimes = lifetimes;
    this.until = until;
    lost =
        IntStream.range(0, lifetimes.elements())
            .filter(
                element -> lifetimes.present[element] && lifetimes.latestDequeue[element] == NEVER)
            .toArray();
    emptyDeadline = new int[lifetimes.elements()];
    Arrays.fill(emptyDeadline, NEVER);
  }

  /** Returns whether there are no lost elements. */
  boolean isEmpty() {
    return lost.length == 0;
  }

  /** Assigns every lost element to the first unknown pop, which is the most favourable case. */
  void assignAll(ElementLifetimes all, int first) {
    for (int element : lost) {
      if (all.earliestDequeue[element] > ranks.invoked[first]) {
        all.assign(element, first);
      }
    }
  }

  /** Leaves out every lost element without a deadline. */
  void omitUnconstrained(ElementLifetimes known, int[] deadlines, int[] preferred) {
    for (int element : lost) {
      known.present[element] = deadlines[element] != NEVER || preferred[element] != NEVER;
    }
  }

  /**
   * Chooses the first possible moment for each pop that found the stack empty. There must have been
   * an unknown pop for every lost element by then.
   *
   * @return a pop without such a moment, or {@link EventRanks#NONE}
   */
  int empty(int[] emptyPops, int[] unknownPops) {
    if (emptyPops.length == 0) {
      return NONE;
    }
    int[] inside = new int[until + 1];
    int[] missing = new int[until + 1];
    for (int element = 0; element < lifetimes.elements(); element++) {
      if (lifetimes.present[element]) {
        boolean known = lifetimes.latestDequeue[element] != NEVER;
        block(
            known ? inside : missing,
            lifetimes.latestEnqueue[element],
            lifetimes.earliestDequeue[element]);
      }
    }
    for (int pop : unknownPops) {
      missing[ranks.invoked[pop]]--;
    }
    Arrays.parallelPrefix(inside, Integer::sum);
    Arrays.parallelPrefix(missing, Integer::sum);
    int[] emptyMoments = new int[emptyPops.length];
    for (int i = 0; i < emptyPops.length; i++) {
      int at = ranks.invoked[emptyPops[i]];
      while (at < ranks.returned[emptyPops[i]] && (inside[at] > 0 || missing[at] > 0)) {
        at++;
      }
      if (at >= ranks.returned[emptyPops[i]]) {
        return emptyPops[i];
      }
      emptyMoments[i] = at;
    }
    Arrays.sort(emptyMoments);
    for (int element : lost) {
      int found = Arrays.binarySearch(emptyMoments, lifetimes.latestEnqueue[element]);
      int next = found >= 0 ? found : -found - 1;
      emptyDeadline[element] = next == emptyMoments.length ? NEVER : emptyMoments[next];
    }
    return NONE;
  }

  private void block(int[] changes, int from, int to) {
    int end = Math.min(to, until);
    if (from < end) {
      changes[from]++;
      changes[end]--;
    }
  }

  /** Returns for each element the moment when the stack must be empty next, or never. */
  int[] emptyDeadlines() {
    return emptyDeadline.clone();
  }

  /**
   * Sets preferred deadlines for lost elements that were left out: the latest moment at which the
   * element below them can be popped.
   *
   * @param preferred the preferred deadline of each element; never for those left out
   * @param below for each moment when the top of the stack is popped, or never
   * @return whether any element got a deadline
   */
  boolean addPreferred(int[] preferred, int[] deadlines, int[] below) {
    boolean any = false;
    for (int element : lost) {
      if (preferred[element] == NEVER && deadlines[element] == NEVER) {
        int latest = 0;
        for (int at = lifetimes.earliestEnqueue[element];
            at < lifetimes.latestEnqueue[element];
            at++) {
          latest = Math.max(latest, below[at]);
        }
        preferred[element] = latest;
        any |= latest != NEVER;
      }
    }
    return any;
  }

  /**
   * Returns for each lost element a deadline that holds in every order: some element must be on the
   * stack when the lost one is pushed, and must be popped by the deadline.
   */
  int[] deadlines() {
    int[] deadlines = new int[lifetimes.elements()];
    Arrays.fill(deadlines, NEVER);
    int[] known =
        IntStream.range(0, lifetimes.elements())
            .filter(
                element -> lifetimes.present[element] && lifetimes.latestDequeue[element] != NEVER)
            .toArray();
    long[] byComing = sorted(known, lifetimes.latestEnqueue);
    // A Fenwick tree over the moments in reverse. It finds the earliest deadline among the elements
    // that cannot be popped before a moment.
    int[] first = new int[until + 2];
    Arrays.fill(first, NEVER);
    int next = 0;
    for (long place : sorted(lost, lifetimes.earliestEnqueue)) {
      int element = (int) place;
      for (;
          next < byComing.length
              && byComing[next] >>> Integer.SIZE <= lifetimes.earliestEnqueue[element];
          next++) {
        int below = (int) byComing[next];
        for (int at = until - lifetimes.earliestDequeue[below] + 1;
            at < first.length;
            at += at & -at) {
          first[at] = Math.min(first[at], lifetimes.latestDequeue[below] - 1);
        }
      }
      for (int at = until - lifetimes.latestEnqueue[element] + 1; at > 0; at -= at & -at) {
        deadlines[element] = Math.min(deadlines[element], first[at]);
      }
    }
    return deadlines;
  }

  private static long[] sorted(int[] elements, int[] by) {
    return IntStream.of(elements)
        .mapToLong(element -> (long) by[element] << Integer.SIZE | element)
        .sorted()
        .toArray();
  }

  /** Returns whether there are too few unknown pops to meet all deadlines. */
  boolean tooFewPops(int[] unknownPops, int[] deadlines) {
    int[] urgent =
        IntStream.of(lost)
            .filter(element -> lifetimes.earliestDequeue[element] > deadlines[element])
            .map(element -> deadlines[element])
            .sorted()
            .toArray();
    for (int i = 0; i < urgent.length; i++) {
      if (i == unknownPops.length || ranks.invoked[unknownPops[i]] > urgent[i]) {
        return true;
      }
    }
    return false;
  }

  /**
   * Assigns the lost elements to unknown pops by deadline, unless a pending pop removes them in
   * time.
   *
   * @param deadlines the deadline of each element
   * @param preferred the preferred deadlines, which decide between equal deadlines
   */
  void assign(ElementLifetimes assigned, int[] unknownPops, int[] deadlines, int[] preferred) {
    int[] urgent =
        IntStream.of(lost)
            .filter(element ->
                assigned.earliestDequeue[element]
                    > Math.min(deadlines[element], preferred[element]))
            .boxed()
            .sorted(
                Comparator.comparingInt((Integer element) -> deadlines[element])
                    .thenComparingInt(element -> preferred[element]))
            .mapToInt(Integer::intValue)
            .toArray();
    for (int i = 0; i < Math.min(urgent.length, unknownPops.length); i++) {
      assigned.assign(urgent[i], unknownPops[i]);
    }
  }
}
