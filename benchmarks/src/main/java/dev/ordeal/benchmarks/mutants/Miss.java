package dev.ordeal.benchmarks.mutants;

import java.util.List;
import java.util.Locale;

/** Why a search has not found a mutant. */
enum Miss {
  NEVER_RAN,
  NEVER_DIFFERED,
  /** No trial has failed because of it. Harm that no check looks for counts as none. */
  DIFFERED_WITHOUT_HARM,
  /** A trial has failed because of it, but the search lists that only as a suspect. */
  HARMED_AND_NOT_NOTICED;

  static Miss of(List<LineCount> counts, boolean hasHarmed) {
    if (counts.stream().anyMatch(each -> each.differed() > 0)) {
      return hasHarmed ? HARMED_AND_NOT_NOTICED : DIFFERED_WITHOUT_HARM;
    }
    return counts.stream().anyMatch(each -> each.ran() > 0) ? NEVER_DIFFERED : NEVER_RAN;
  }

  String words() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
