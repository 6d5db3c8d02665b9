package dev.ordeal.harness.pages;

import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.SearchRecord;
import java.util.List;

/**
 * A search in a list.
 *
 * @param link the address of its page, or null
 * @param failures each in one line
 */
public record SearchEntry(
    String name,
    String link,
    String started,
    Badge outcome,
    String summary,
    List<String> failures) {
  public static SearchEntry of(SearchRecord search, String link, String started) {
    String tone =
        switch (search.outcome()) {
          case FAILED -> "bad";
          case PASSED -> "good";
          case ERROR, UNFINISHED, UNKNOWN -> "doubtful";
        };
    return new SearchEntry(
        search.name(),
        link,
        started,
        new Badge(search.title(), tone),
        search.summary(),
        search.failures().stream().map(FailureEntry::line).toList());
  }
}
