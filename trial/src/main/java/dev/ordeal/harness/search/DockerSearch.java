package dev.ordeal.harness.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.environment.compose.ComposeTarget;
import dev.ordeal.harness.environment.docker.ComposeFile;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.explore.Coverage;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.docker.DockerCells;
import dev.ordeal.harness.recovery.docker.DockerPlace;
import dev.ordeal.harness.recovery.table.Job;
import dev.ordeal.harness.recovery.table.Place;
import dev.ordeal.harness.recovery.table.RecoveryTally;
import dev.ordeal.harness.recovery.table.Report;
import dev.ordeal.harness.recovery.table.TablePlanner;
import dev.ordeal.harness.shell.Shell;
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
final class DockerSearch implements TablePlanner.Listener {
  private final SearchPlan plan;
  private final SearchProgress progress;
  private final Deadline end;
  private final RunDirectory directory;
  private final DockerFailures failures;
  private final long startNanos = System.nanoTime();
  private final Set<String> notes = new LinkedHashSet<>();
  private final SortedMap<String, Long> faults = new TreeMap<>();
  private ComposeTarget target;
  private RecoveryTrials trials;
  private RecoveryTally tally;
  private TablePlanner planner;
  private DockerPlace place;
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
    trials = DockerCells.of(plan.space(), target, plan.shard(), plan.step(), notes::add);
    tally = new RecoveryTally(trials);
    planner =
        new TablePlanner(
            trials, plan.space().workload().settings().get(CommandWorkload.RECOVERY_LIMIT), this);
    place =
        new DockerPlace(
            Trial.named("table")
                .target(target)
                .on(new SimEnvironment())
                .workload(plan.space().workload())
                .seed(1)
                .store(plan.store())
                .origin(plan.commands().search())
                .plan(),
            trials);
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
      while (tally.unfit().isEmpty() && planner.needsCopy()) {
        place.run(new Copy());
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

  /** One start of the stack. */
  private final class Copy implements Place.Work {
    private final List<Job> passed = new ArrayList<>();

    @Override
    public void say(String words) {
      progress.say(words);
    }

    @Override
    public void working(String activity) {
      progress.working(activity);
    }

    @Override
    public void started(Baseline baseline) {
      if (tried == 0 && planner.suspicions().isEmpty()) {
        Duration time = DockerCells.leastTime(trials, trials.cells(), baseline);
        progress.endsIn(time);
        say(
            "the tests pass in %s; the table needs about %s for %s, plus the time that services take to come back"
                .formatted(
                    Phrases.seconds(baseline.runNanos()),
                    Phrases.count(time.toMinutes() + 1, "minute"),
                    Phrases.count(trials.cells().size(), "cell")));
      }
    }

    @Override
    public void observed(Observation run) {
      run.testError().ifPresent(any -> planner.testsFailed());
    }

    @Override
    public Optional<Job> next() {
      return planner.next(passed);
    }

    @Override
    public void learn(Report report) {
      passed.add(report.job());
      if (!report.result().outcome().isUnfit()) {
        planner.learn(report);
      } else if (!beginsAgain(report.result())) {
        tally.add(trials.cells().indexOf(planner.presentCell()), report.result(), false);
      }
      if (end.hasPassed()
          || tried >= plan.bounds().seeds()
          || failures.failingBuild() >= plan.bounds().stopAfter()) {
        planner.takeNoMoreCells();
      }
      try {
        save(false, List.of());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void failedToStart(RecoveryResult why) {
      if (!beginsAgain(why)) {
        tally.addFailedStart(why.words());
      }
    }
  }

  @Override
  public void say(String words) {
    progress.say(words);
  }

  /** Begins the table again if a service has turned out to be a job. */
  private boolean beginsAgain(RecoveryResult unfit) {
    Optional<ComposeTarget> next =
        target.withNewJobs(
            unfit.details().jobs(),
            note -> {
              notes.add(note);
              progress.say(note);
            });
    next.ifPresent(this::begin);
    return next.isPresent();
  }

  @Override
  public void settled(Cell cell, RecoveryResult result, Report trial) {
    if (result.outcome().isFailure()) {
      failed++;
      TrialResult run = trial.run().orElseThrow();
      try {
        failures.add(place.scenario(trial.job().steps()), run, result.details().diagnoses());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    } else if (!result.outcome().isPass()) {
      notes.add(
          "This repeats the unclear trial of %s, %s: %s%s"
              .formatted(
                  cell.service().name(),
                  cell.fault().words(),
                  Shell.ordeal("replay", trial.run().orElseThrow().run().path()),
                  ComposeTarget.hostOf(target).orElseThrow().storedOptions()));
    }
    tried++;
    faults.merge(cell.fault().fault(), 1L, Long::sum);
    tally.add(trials.cells().indexOf(cell), result, trial.tookEffect()).ifPresent(progress::filled);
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
                Stream.concat(notes.stream(), planner.suspicions().stream()).toList(),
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
