package dev.ordeal.runner.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Shrinks a list by delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating
 * Failure-Inducing Input", 2002, section 3): removes ever smaller parts as long as the rest still
 * passes the test. Later parts go first, since events after a failure are never needed for it.
 */
public final class DeltaDebugging {
  private DeltaDebugging() {}

  /**
   * Returns a list from which no single element can be removed.
   *
   * @param still whether a shorter list still passes; the whole list is assumed to
   */
  public static <T> List<T> fewest(List<T> whole, Predicate<List<T>> still) {
    List<T> left = new ArrayList<>(whole);
    if (left.isEmpty() || still.test(List.of())) {
      return List.of();
    }
    int size = Math.max(1, left.size() / 2);
    while (true) {
      boolean taken = pass(left, size, still);
      if (size == 1 && !taken) {
        return List.copyOf(left);
      }
      size = taken ? Math.min(size, Math.max(1, left.size() / 2)) : Math.max(1, size / 2);
    }
  }

  private static <T> boolean pass(List<T> left, int size, Predicate<List<T>> still) {
    boolean taken = false;
    int end = left.size();
    while (end > 0) {
      int begin = Math.max(0, end - size);
      List<T> without = new ArrayList<>(left.subList(0, begin));
      without.addAll(left.subList(end, left.size()));
      if (without.size() < left.size() && !without.isEmpty() && still.test(List.copyOf(without))) {
        left.clear();
        left.addAll(without);
        taken = true;
      }
      end = Math.min(begin, left.size());
    }
    return taken;
  }
}
