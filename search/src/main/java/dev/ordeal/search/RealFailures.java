package dev.ordeal.search;

import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.recovery.real.RealTrial;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.SeedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the failed cells of a search of real copies. A known scenario does not run there by itself,
 * since its cell does.
 */
final class RealFailures {
  private final SearchPlan plan;
  private final FailureList list = new FailureList();
  private final Map<Path, Signature> known = new LinkedHashMap<>();
  private final Set<Path> seen = new HashSet<>();
  private final Set<String> causes = new HashSet<>();

  RealFailures(SearchPlan plan) throws IOException {
    this.plan = plan;
    for (Path file :
        plan.known().filter(Files::exists).isPresent()
            ? ScenarioFile.list(plan.known().get())
            : List.<Path>of()) {
      try {
        Scenario scenario =
            RealTrial.read(
                ScenarioSource.read(file, Optional.empty()), plan.registry(), HostAccess.NONE);
        known.put(
            file,
            signature(
                scenario
                    .expectedFailure()
                    .orElseThrow(() -> new IOException("it needs a line 'expect'")),
                scenario));
      } catch (IOException | ScenarioException | IllegalArgumentException e) {
        list.put(
            new ListedFailure(
                State.NOT_CHECKED,
                Optional.empty(),
                e.getMessage(),
                file,
                Optional.empty(),
                recheck(file)));
      }
    }
  }

  private static Signature signature(Failure failure, Scenario scenario) {
    return new Signature(failure, ScenarioNeeds.of(scenario, List.of()));
  }

  private String recheck(Path file) {
    return plan.commands().recheck().apply(file, List.of());
  }

  /**
   * Adds a failure that its control has upheld.
   *
   * @param trials how many trials of its fault have failed
   */
  void add(Scenario scenario, TrialResult trial, List<Diagnosis> diagnoses, Recheck.Count trials)
      throws IOException {
    Failure failure = Failure.of(trial.violations(), trial.verdict()).orElseThrow();
    RunDirectory run = trial.run();
    list.describe(run.path(), diagnoses);
    Signature signature = signature(failure, scenario);
    Path own = run.path().resolve(FailureStore.SCENARIO);
    list.count(new SeedPath(1, List.of(0), SeedPath.Kind.CELL), signature, recheck(own));
    String text =
        ScenarioText.of(
            scenario.expecting(failure), diagnoses.stream().map(Diagnosis::title).toList());
    run.write(own, trials.failed() == trials.runs() ? text : ScenarioFile.withCount(text, trials));
    // One service can be stuck for two reasons, and each failed cell needs its explanation.
    boolean isNewCause = causes.addAll(diagnoses.stream().map(Diagnosis::group).toList());
    if (!isNewCause && list.failing(any -> true).stream().anyMatch(signature::is)) {
      return;
    }
    // Scripts look there for the failure that a search has listed last.
    new RunStore(plan.store()).linkAsLatest("explore", run);
    Optional<Path> listed =
        known.keySet().stream().filter(file -> signature.is(known.get(file))).findFirst();
    listed.ifPresent(seen::add);
    State state =
        listed.map(file -> plan.accepts(file) ? State.KNOWN : State.BACK_AGAIN).orElse(State.NEW);
    list.put(
        new ListedFailure(
            state,
            Optional.of(signature),
            failure.words(),
            listed.orElse(own),
            Optional.of(run.path()),
            recheck(listed.orElse(own))));
  }

  /** Returns whether a known scenario covers a warning, and lists that one if so. */
  boolean accepts(Failure warning) {
    Optional<Path> listed =
        known.keySet().stream()
            .filter(file -> plan.accepts(file) && known.get(file).failure().isLike(warning))
            .findFirst();
    listed
        .filter(seen::add)
        .ifPresent(file ->
            list.put(
                new ListedFailure(
                    State.KNOWN,
                    Optional.of(new Signature(warning, known.get(file).needs())),
                    warning.words(),
                    file,
                    Optional.empty(),
                    recheck(file))));
    return listed.isPresent();
  }

  int failingBuild() {
    return list.failing(each -> each.state().failsBuild()).size();
  }

  List<FailureEntry> entries(RunDirectory search) {
    return list.entries(plan, search);
  }

  List<String> notes() {
    return known.keySet().stream()
        .filter(file -> plan.accepts(file) && !seen.contains(file))
        .map(file ->
            "No cell showed the known failure %s. To check whether it is fixed, run:\n  %s"
                .formatted(file, recheck(file)))
        .toList();
  }
}
