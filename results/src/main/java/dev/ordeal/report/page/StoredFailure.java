package dev.ordeal.report.page;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.report.RunDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The failure that the trial of a run has named. A trial knows more than a checker of its history:
 * its workload, the state of its nodes, and whether they had time to catch up.
 *
 * @param kind its name, such as {@code lost write}
 * @param headline one sentence that begins with the name
 */
public record StoredFailure(RunDirectory run, String kind, String headline) {

  /**
   * Returns the failure of the run that a history belongs to, if a new verdict on that history does
   * not have its name.
   */
  public static Optional<StoredFailure> missedBy(Verdict again, Path history) {
    String found = anomaly(again).map(Anomaly::kind).orElse("");
    return HistoryReport.run(history.toAbsolutePath().normalize())
        .flatMap(StoredFailure::of)
        .filter(stored -> !stored.kind.equals(found));
  }

  /** Valid runs have no such fields, nor have those of the first release. */
  private static Optional<StoredFailure> of(RunDirectory run) {
    JsonNode verdict = ReportData.ofVerdict(run).verdict();
    String kind = verdict.path("kind").asString("");
    String headline = verdict.path("headline").asString("");
    return kind.isEmpty() || headline.isEmpty()
        ? Optional.empty()
        : Optional.of(new StoredFailure(run, kind, headline));
  }

  private static Optional<Anomaly> anomaly(Verdict verdict) {
    return verdict instanceof Verdict.Invalid invalid
        ? Optional.ofNullable(invalid.anomaly())
        : Optional.empty();
  }

  /** Returns an invalid verdict under this failure's name, and any other as it is. */
  public Verdict naming(Verdict again) {
    if (!(again instanceof Verdict.Invalid invalid)) {
      return again;
    }
    return new Verdict.Invalid(
        headline + " The history alone shows: " + invalid.reason(),
        invalid.findings(),
        invalid.counterexample(),
        new Anomaly(kind, headline, anomaly(again).map(Anomaly::involved).orElse(List.of())));
  }

  /** Returns the report with the trial's own verdict. */
  public HistoryReport report() {
    return new HistoryReport(ReportData.read(run));
  }
}
