package dev.ordeal.search;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.secret.SecretFiles;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The warnings of a search, one for each bug. Each has a strict scenario, in which the warning is a
 * failure for {@code replay}, {@code recheck} and {@code --known}. Thread-safe.
 */
final class WarningList {
  private static final String FOLDER = "warnings";

  private final SearchPlan plan;
  private final RunDirectory directory;
  private final SearchProgress progress;
  private final Map<String, FailureEntry> byGroup = new LinkedHashMap<>();

  WarningList(SearchPlan plan, RunDirectory directory, SearchProgress progress) {
    this.plan = plan;
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Adds those of a scenario that has passed.
   *
   * @param isAccepted says whether a scenario of the known folder covers a warning
   */
  synchronized void add(Scenario scenario, RecoveryResult result, Predicate<Failure> isAccepted) {
    for (Diagnosis warning : result.details().warnings()) {
      Failure failure = Failure.ofWarning(warning);
      if (!isAccepted.test(failure) && !byGroup.containsKey(warning.group())) {
        // A strict run fails by its first warning.
        Failure first = Failure.ofWarning(result.details().warnings().get(0));
        byGroup.put(warning.group(), entry(strict(scenario).expecting(first), failure, warning));
        progress.say(
            "warning: " + warning.title() + "\n" + warning.text().indent(2).stripTrailing());
      }
    }
  }

  private static Scenario strict(Scenario scenario) {
    WorkloadPlan workload = scenario.plan().workload();
    return scenario.with(
        scenario
            .plan()
            .change()
            .workload(workload.with(workload.settings().with(CommandWorkload.STRICT, true)))
            .plan());
  }

  private FailureEntry entry(Scenario scenario, Failure failure, Diagnosis warning) {
    String text = ScenarioText.of(scenario, List.of(warning.title()));
    Path file =
        directory
            .path()
            .resolve(FOLDER)
            .resolve(warning.group().replaceAll("\\W+", "-") + ".scenario");
    try {
      Files.createDirectories(file.getParent());
      directory.write(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new FailureEntry(
        FailureEntry.State.NEW,
        failure.name(),
        Secrets.masked(failure.expectation()),
        Secrets.masked(failure.words()),
        "",
        1,
        "",
        SecretFiles.maskedScenario(text),
        "",
        Secrets.masked(plan.commands().recheck().apply(file, List.of())),
        List.of(warning));
  }

  synchronized List<FailureEntry> entries() {
    return List.copyOf(byGroup.values());
  }
}
