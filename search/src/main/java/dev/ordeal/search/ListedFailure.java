package dev.ordeal.search;

import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.secret.SecretFiles;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.scenario.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A failure on the list of a running search.
 *
 * @param signature empty if its file cannot be run, or names no failure
 * @param scenario its file, which shrinking may still change
 */
record ListedFailure(
    State state,
    Optional<Signature> signature,
    String words,
    Path scenario,
    Optional<Path> run,
    String command) {
  /** Returns its signature if it fails today, so that other failures can be duplicates of it. */
  Optional<Signature> failing() {
    return signature.filter(any -> state == State.KNOWN || state.failsBuild());
  }

  FailureEntry entry(SearchPlan plan, RunDirectory search, long trials, List<Diagnosis> diagnoses) {
    return new FailureEntry(
        state,
        signature.map(each -> name(each.failure())).orElse("scenario"),
        Secrets.masked(signature.map(each -> each.failure().expectation()).orElse("")),
        Secrets.masked(words),
        signature.map(each -> each.needs().words()).orElse(""),
        trials,
        state == State.NEW ? "" : plan.known().orElseThrow().relativize(scenario).toString(),
        text(),
        run.map(search::pathTo).orElse(""),
        Secrets.masked(command),
        diagnoses);
  }

  /** A failure that is only expected has no sentence to take its name from. */
  private static String name(Failure failure) {
    if (!failure.words().isEmpty() || !failure.isWrongAnswer() || failure.cause().isEmpty()) {
      return failure.name();
    }
    return failure.cause().equals("lost") ? "lost write" : failure.cause();
  }

  private String text() {
    try {
      return Files.isRegularFile(scenario)
          ? SecretFiles.maskedScenario(TextFile.readWhole(scenario, Limits.SCENARIO_BYTES))
          : "";
    } catch (IOException toldInItsWords) {
      return "";
    }
  }
}
