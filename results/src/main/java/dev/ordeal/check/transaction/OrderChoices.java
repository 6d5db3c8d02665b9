package dev.ordeal.check.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses which of two chains of versions comes first where the history leaves it open, and avoids
 * the combinations that are known to be impossible. This is a small SAT solver (DPLL).
 */
final class OrderChoices {

  /** The assumption that one chain comes before another one. */
  record Choice(int before, int after) {
    Choice reversed() {
      return new Choice(after, before);
    }
  }

  private static final long WORK_MAX = 20_000_000;

  /** Combinations of choices that are impossible. */
  private final List<List<Choice>> impossible = new ArrayList<>();

  private Map<Choice, Boolean> chosen = new LinkedHashMap<>();
  private long work;

  /** Excludes a combination. */
  void exclude(List<Choice> combination) {
    impossible.add(List.copyOf(combination));
  }

  /** Returns whether the search took too long for an answer. */
  boolean exhausted() {
    return work > WORK_MAX;
  }

  /** Finds choices that avoid all impossible combinations; false if there are none. */
  boolean choose() {
    work = 0;
    Map<Choice, Boolean> found = new LinkedHashMap<>();
    boolean possible = solve(found, impossible);
    chosen = found;
    return possible;
  }

  /** Returns whether one chain must come before another one by the last choices. */
  boolean isChosen(int before, int after) {
    return Boolean.TRUE.equals(chosen.get(new Choice(before, after)));
  }

  /** Returns the choices that were made last. */
  List<Choice> chosen() {
    return chosen.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
  }

  private boolean solve(Map<Choice, Boolean> found, List<List<Choice>> combinations) {
    Choice open = null;
    boolean changed = true;
    while (changed) {
      changed = false;
      open = null;
      for (List<Choice> combination : combinations) {
        Choice last = null;
        int undecided = 0;
        boolean avoided = false;
        for (Choice choice : combination) {
          work++;
          Boolean value = found.get(choice);
          avoided |= Boolean.FALSE.equals(value);
          if (value == null && !choice.equals(last)) {
            undecided++;
            last = choice;
          }
        }
        if (!avoided && undecided == 0) {
          return false;
        }
        if (!avoided && undecided == 1) {
          set(found, last.reversed());
          changed = true;
        } else if (!avoided) {
          open = last;
        }
      }
    }
    if (open == null || exhausted()) {
      return true;
    }
    for (Choice choice : List.of(open.reversed(), open)) {
      Map<Choice, Boolean> attempt = new HashMap<>(found);
      set(attempt, choice);
      if (solve(attempt, combinations)) {
        found.clear();
        found.putAll(attempt);
        return true;
      }
    }
    return false;
  }

  private static void set(Map<Choice, Boolean> found, Choice choice) {
    found.put(choice, true);
    found.put(choice.reversed(), false);
  }

  /** Returns the numbers of impossible combinations that are enough to exclude every choice. */
  List<Integer> core() {
    List<Integer> needed = new ArrayList<>();
    for (int i = 0; i < impossible.size(); i++) {
      needed.add(i);
    }
    for (int i = 0; i < impossible.size() && !exhausted(); i++) {
      List<Integer> fewer = new ArrayList<>(needed);
      fewer.remove(/* element */ (Integer) i);
      if (!solve(new HashMap<>(), fewer.stream().map(impossible::get).toList())) {
        needed = fewer;
      }
    }
    return needed;
  }
}
