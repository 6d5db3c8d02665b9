package dev.ordeal.harness.nightly;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.SearchRecord;
import java.util.Objects;
import java.util.Optional;

/**
 * A search of a nightly run.
 *
 * @param directory its directory relative to that of the night; empty if it has not begun
 */
public record SearchOutcome(String directory, SearchRecord search) {
  /** Rejects a damaged record. */
  public SearchOutcome {
    Objects.requireNonNull(directory, "directory");
    Objects.requireNonNull(search, "search");
  }

  static SearchOutcome of(SearchPage page, RunDirectory night) {
    return new SearchOutcome(night.pathTo(page.directory().path()), page.search());
  }

  /** Returns its page, if it has begun. */
  public Optional<SearchPage> page(RunDirectory night) {
    return directory.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SearchPage(
                search,
                new RunDirectory(
                    night.path().resolve(directory).normalize(), search.name(), night.started())));
  }

  TrialOutcome.Kind kind() {
    return switch (search.outcome()) {
      case FAILED -> TrialOutcome.Kind.INVALID;
      case ERROR -> TrialOutcome.Kind.ERROR;
      case UNFINISHED -> TrialOutcome.Kind.INTERRUPTED;
      case UNKNOWN -> TrialOutcome.Kind.UNKNOWN;
      case PASSED -> TrialOutcome.Kind.VALID;
    };
  }

  String words() {
    return "search " + search.name() + ": " + search.summary();
  }
}
