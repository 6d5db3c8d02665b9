package dev.ordeal.harness.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.environment.compose.ComposeTarget;
import dev.ordeal.harness.environment.docker.ComposeFile;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.explore.Coverage;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTally;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.Tried;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Fills a recovery table on Docker. A start costs as much as many faults there, so one stack serves
 * cell after cell until it breaks.
 */
final class DockerSearch {
  private final SearchPlan plan;
  private final SearchProgress progress;
  private final Deadline end;
  private final RunDirectory directory;
  private final DockerFailures failures;
  private final long startNanos = System.nanoTime();
  private final Set<String> notes = new LinkedHashSet<>();
  private final SortedMap<String, Long> faults = new TreeMap<>();
  private final List<WalkStep.WatchSuite> controls = new ArrayList<>();

  /** The cells that share a stack, and those of services that have failed, which get their own. */
  private final List<Cell> shared = new ArrayList<>();

  private final List<Cell> alone = new ArrayList<>();
  private ComposeTarget target;
  private RecoveryTrials trials;
  private RecoveryTally tally;
  private boolean canTestsFail;
  private long tried;
  private long failed;

  DockerSearch(SearchPlan plan, SearchProgress progress, BooleanSupplier interrupted)
      throws IOException {
    this.plan = plan;
    this.progress = progress;
    end =
        Deadline.after(
            plan.ending() == SearchPlan.Ending.MAIN_FAULTS
                ? Durations.LONGEST
                : plan.bounds().time(),
            interrupted);
    begin(plan.stack().orElseThrow());
    failures = new DockerFailures(plan);
    directory = plan.createDirectory();
  }

  private void begin(ComposeTarget stack) {
    target = stack;
    trials = DockerCells.of(plan, target, notes::add);
    tally = new RecoveryTally(trials);
    alone.clear();
    shared.clear();
    shared.addAll(trials.cells());
  }

  ClusterSearch.Result run() throws TrialException, IOException {
    notes.addAll(ComposeFile.parse(target.files()).notes());
    notes.forEach(note -> progress.say("note: " + note));
    notes.add(target.suite().orElseThrow().note());
    progress.say(target.suite().orElseThrow().note());
    progress.say(
        "starting %s on Docker; faults hit %s"
            .formatted(target.files(), String.join(", ", tally.table().services())));
    save(false, List.of());
    try {
      while (!hasEnough() && !(shared.isEmpty() && alone.isEmpty())) {
        if (shared.isEmpty()) {
          examine(alone.remove(0), List.of(), Optional.empty());
        } else {
          new SharedStack().run();
        }
      }
      if (!canTestsFail && tally.unfit().isEmpty() && tally.table().missing() == 0) {
        passesControl(trials.cell(0), WalkStep.WatchSuite.USUAL);
      }
    } catch (TrialException e) {
      boolean isStopped = e.kind() == TrialException.Kind.INTERRUPTED;
      save(!isStopped, isStopped ? List.of() : List.of(Secrets.masked(e.getMessage())));
      throw e;
    }
    long nanos = System.nanoTime() - startNanos;
    if (tally.unfit().isEmpty() && failures.failingBuild() == 0) {
      tally.table().shortfall(Duration.ofNanos(nanos)).ifPresent(notes::add);
    }
    notes.addAll(failures.notes());
    return new ClusterSearch.Result(
        save(true, List.of()),
        plan.space(),
        new ExplorationProgress(
            tried, 0, 0, nanos, 0, failed, List.of(), Coverage.NONE, Optional.empty()),
        Map.of(),
        Optional.empty(),
        tried == 0 && tally.unfit().isEmpty(),
        tally.unfit());
  }

  private boolean hasEnough() {
    return end.hasPassed()
        || tried >= plan.bounds().seeds()
        || failures.failingBuild() >= plan.bounds().stopAfter()
        || tally.unfit().isPresent();
  }

  private static String name(Cell cell) {
    return cell.service().name() + ", " + cell.fault().words();
  }

  private class Telling implements DockerTrial.Guide {
    @Override
    public void say(String words) {
      progress.say(words);
    }

    @Override
    public void working(String activity) {
      progress.working(activity);
    }
  }

  /** One start, which serves the {@link #shared} cells in turn. */
  private final class SharedStack extends Telling {
    private final List<Cell> passed = new ArrayList<>();
    private boolean isWatching = controls.isEmpty();
    private boolean hasStarted;
    private boolean hasSeenError;
    private boolean isEnding;

    void run() throws TrialException, IOException {
      Cell first = shared.get(0);
      List<WalkStep> steps =
          new ArrayList<>(isWatching ? List.of(WalkStep.WatchSuite.USUAL) : List.of());
      steps.addAll(inTurn(shared));
      steps.add(new WalkStep.FailSuite());
      DockerTrial.Ended ended = DockerTrial.run(scenario("table", steps), this);
      if (ended.result().outcome().isPass()) {
        canTestsFail = true;
      } else if (ended.result().outcome().isUnfit()) {
        cannotJudge(shared.isEmpty() ? first : shared.get(0), ended);
      } else {
        Cell cell = shared.remove(0);
        progress.say(name(cell) + ": suspected, and repeated on a fresh stack now");
        // The note stays on the page if the search ends first, or the repeats show something else.
        String note =
            "%s is suspected, and not confirmed: %s".formatted(name(cell), ended.result().words());
        notes.add(note);
        save(false, List.of());
        if (examine(cell, passed, Optional.of(ended))) {
          notes.remove(note);
          save(false, List.of());
        }
      }
    }

    @Override
    public void started(Baseline baseline) {
      hasStarted = true;
      progress.endsIn(DockerCells.leastTime(trials, shared, baseline));
      long minutes = DockerCells.leastTime(trials, shared, baseline).toMinutes() + 1;
      say(
          "the tests pass in %s; the table needs about %s for %s, plus the time that services take to come back"
              .formatted(
                  Phrases.seconds(baseline.runNanos()),
                  Phrases.count(minutes, "minute"),
                  Phrases.count(shared.size(), "cell")));
    }

    @Override
    public void observed(Observation run) {
      hasSeenError |= hasStarted && run.testError().isPresent();
    }

    @Override
    public void decided(RecoveryResult result, boolean tookEffect) {
      if (!result.outcome().isPass() || isEnding) {
        return;
      }
      if (isWatching) {
        isWatching = false;
        controls.add(WalkStep.WatchSuite.USUAL);
      } else {
        Cell cell = shared.remove(0);
        passed.add(cell);
        fill(cell, result, tookEffect);
        // Tests that have missed an outage, and all faults before it, may be unable to fail.
        isEnding = result.passedInFault() && !hasSeenError && !canTestsFail;
      }
      isEnding |= shared.isEmpty() || DockerSearch.this.hasEnough();
    }

    @Override
    public boolean hasEnough() {
      return isEnding;
    }
  }

  private List<WalkStep> inTurn(List<Cell> cells) {
    return cells.stream()
        .flatMap(
            cell ->
                Stream.concat(trials.steps(cell).stream(), Stream.of(new WalkStep.AwaitSuite())))
        .toList();
  }

  private Scenario scenario(String name, List<WalkStep> steps) {
    TrialPlan trial =
        Trial.named(name)
            .target(target)
            .on(new SimEnvironment())
            .workload(plan.space().workload())
            .seed(1)
            .store(plan.store())
            .origin(plan.commands().search())
            .plan();
    return new Scenario(trial, List.of(), List.of(), Optional.empty()).withSteps(steps);
  }

  /**
   * Runs a cell on a fresh stack; if it passes there, also after the earlier cells.
   *
   * @param suspicion how it has failed on a shared stack
   * @return whether the cell now accounts for the suspicion
   */
  private boolean examine(Cell cell, List<Cell> earlier, Optional<DockerTrial.Ended> suspicion)
      throws TrialException, IOException {
    Scenario scenario = scenario("explore", trials.steps(cell));
    DockerTrial.Ended ended = DockerTrial.run(scenario, new Telling());
    if (contradicts(ended, suspicion) && !earlier.isEmpty()) {
      progress.say(name(cell) + ": passed alone, and repeated after the earlier faults now");
      scenario =
          scenario(
              "explore",
              Stream.concat(inTurn(earlier).stream(), trials.steps(cell).stream()).toList());
      ended = DockerTrial.run(scenario, new Telling());
      if (!ended.result().outcome().isUnfit() && ended.checks() <= earlier.size()) {
        // An earlier fault has failed this time, so the run never reached this cell's fault.
        fillUnconfirmed(cell, suspicion.orElseThrow());
        settle(earlier.get(ended.checks() - 1), scenario, ended);
        return true;
      }
    }
    if (contradicts(ended, suspicion)) {
      fillUnconfirmed(cell, suspicion.orElseThrow());
      return true;
    }
    Optional<Outcome> shown = settle(cell, scenario, ended);
    return shown.isPresent()
        && suspicion.stream()
            .map(once -> once.result().outcome())
            .allMatch(seen -> !seen.isFailure() || seen == shown.get());
  }

  private void fillUnconfirmed(Cell cell, DockerTrial.Ended once) {
    noteUnclear(cell, once);
    fill(
        cell,
        RecoveryResult.of(
            Outcome.UNCLEAR, "It failed once, but not on a fresh stack. " + once.result().words()),
        true);
  }

  /** Fills a cell from its run on a fresh stack, and returns its outcome if the tests can judge. */
  private Optional<Outcome> settle(Cell cell, Scenario first, DockerTrial.Ended ofFirst)
      throws TrialException, IOException {
    Scenario scenario = first;
    DockerTrial.Ended ended = ofFirst;
    if (ended.result().outcome() == Outcome.UNCLEAR && !end.hasPassed()) {
      progress.say(name(cell) + ": no restart helped; repeating it with no test near the fault");
      Scenario quiet = scenario("explore", trials.undisturbedSteps(cell, recoveryLimit()));
      DockerTrial.Ended again = DockerTrial.run(quiet, new Telling());
      if (again.failure().isPresent()) {
        scenario = quiet;
        ended = again;
      }
    }
    RecoveryResult result = ended.result();
    if (result.outcome().isUnfit()) {
      cannotJudge(cell, ended);
      return Optional.empty();
    }
    if (!result.outcome().isPass()) {
      if (!passesControl(cell, ended.control())) {
        return Optional.empty();
      }
      if (ended.failure().isPresent()) {
        failed++;
        failures.add(
            scenario,
            ended.failure().get(),
            ended.run().orElseThrow().run(),
            result.details().diagnoses());
      } else {
        noteUnclear(cell, ended);
      }
      shared.stream().filter(other -> other.service().equals(cell.service())).forEach(alone::add);
      shared.removeAll(alone);
    }
    fill(cell, result, ended.tookEffect());
    return Optional.of(result.outcome());
  }

  private boolean contradicts(DockerTrial.Ended again, Optional<DockerTrial.Ended> suspicion) {
    return suspicion.isPresent()
        && again.result().contradicts(suspicion.get().result(), recoveryLimit());
  }

  private Duration recoveryLimit() {
    return plan.space().workload().settings().get(CommandWorkload.RECOVERY_LIMIT);
  }

  private void noteUnclear(Cell cell, DockerTrial.Ended ended) {
    notes.add(
        "This repeats the unclear trial of %s: %s%s"
            .formatted(
                name(cell),
                Shell.ordeal("replay", ended.run().orElseThrow().run().path()),
                ComposeTarget.hostOf(target).orElseThrow().storedOptions()));
  }

  private boolean passesControl(Cell cell, WalkStep.WatchSuite watch)
      throws TrialException, IOException {
    if (canTestsFail && controls.stream().anyMatch(each -> each.covers(watch))) {
      return true;
    }
    progress.say("running the tests as often on a fresh stack without any fault");
    DockerTrial.Ended ended =
        DockerTrial.run(
            scenario("control", List.of(watch, new WalkStep.FailSuite())), new Telling());
    if (!ended.result().outcome().isPass()) {
      cannotJudge(cell, ended);
      return false;
    }
    controls.add(watch);
    canTestsFail = true;
    return true;
  }

  private void cannotJudge(Cell cell, DockerTrial.Ended ended) {
    target
        .withNewJobs(
            ended.result().details().jobs(),
            note -> {
              notes.add(note);
              progress.say(note);
            })
        .ifPresentOrElse(
            this::begin,
            () -> {
              if (ended.hasStarted()) {
                tally.add(trials.cells().indexOf(cell), ended.result(), false);
              } else {
                tally.addFailedStart(ended.result().words());
              }
            });
  }

  private void fill(Cell cell, RecoveryResult result, boolean tookEffect) {
    tried++;
    faults.merge(cell.fault().fault(), 1L, Long::sum);
    tally.add(trials.cells().indexOf(cell), result, tookEffect).ifPresent(progress::filled);
    try {
      save(false, List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SearchPage save(boolean hasEnded, List<String> errors) throws IOException {
    SearchPage page =
        new SearchPage(
            new SearchRecord(
                plan.name(),
                plan.commands().search(),
                plan.known().map(Path::toString).orElse(""),
                hasEnded,
                (System.nanoTime() - startNanos) / 1_000_000,
                failures.entries(directory),
                new Tried(
                    tried,
                    failed,
                    new TreeMap<>(faults),
                    new TreeSet<>(),
                    new TreeSet<>(),
                    List.of(),
                    List.of()),
                errors,
                List.copyOf(notes),
                tally.table().cells(),
                plan.subject() + " on Docker",
                List.of(),
                List.of(),
                tally.failedStart().orElse("")),
            directory);
    page.write();
    progress.saved(page);
    return page;
  }
}
