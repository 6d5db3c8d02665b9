package dev.ordeal.harness.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.environment.RealStack;
import dev.ordeal.harness.environment.egress.Destination;
import dev.ordeal.harness.environment.egress.EgressPolicy;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.explore.Coverage;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.TrafficNote;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import dev.ordeal.harness.recovery.real.EgressNotes;
import dev.ordeal.harness.recovery.real.RealCells;
import dev.ordeal.harness.recovery.real.RealPlace;
import dev.ordeal.harness.recovery.table.Job;
import dev.ordeal.harness.recovery.table.RecoveryTally;
import dev.ordeal.harness.recovery.table.Report;
import dev.ordeal.harness.recovery.table.TablePlanner;
import dev.ordeal.harness.recovery.table.TableRun;
import dev.ordeal.harness.shell.Shell;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.CallTable;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.Tried;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Fills a recovery table with real copies of a stack, and keeps its page and its failures up to
 * date.
 */
final class RealSearch implements TablePlanner.Listener, TableRun.Host {
  private static final long SAVE_NANOS = 1_000_000_000L;
  private static final long SLOW_START_NANOS = 45_000_000_000L;

  private record Settled(Cell cell, RecoveryResult result, boolean tookEffect) {}

  private final SearchPlan plan;
  private final SearchProgress progress;
  private final Deadline end;
  private final RunDirectory directory;
  private final RealFailures failures;
  private final WarningList warnings;
  private final long startNanos = System.nanoTime();
  private final Set<String> notes = new LinkedHashSet<>();
  private final List<Settled> settled = new ArrayList<>();
  private final RealStack.Copies copies;
  private final EgressNotes egress;
  private OptionalInt room;
  private WorkloadPlan workload;

  /** What the copies have said of their traffic since the table began. */
  private final List<TrafficNote> traffic = new ArrayList<>();

  private final Set<String> trafficNotes = new HashSet<>();
  private RealStack target;
  private RecoveryTrials trials;
  private RecoveryTally tally;
  private TablePlanner planner;
  private RealPlace place;

  /** The cells that the planner has got. */
  private List<Cell> planned = List.of();

  /** How many connections had left when the page was last saved. */
  private long savedLeft;

  private long savedNanos;
  private boolean hasExplainedStart;

  RealSearch(SearchPlan plan, SearchProgress progress, BooleanSupplier interrupted)
      throws IOException {
    this.plan = plan;
    this.progress = progress;
    end =
        Deadline.after(
            plan.ending() == SearchPlan.Ending.MAIN_FAULTS
                ? Durations.LONGEST
                : plan.bounds().time(),
            interrupted);
    target = RealStack.of(plan.space().target()).orElseThrow();
    room = plan.copies();
    workload = plan.space().workload();
    RealPlace.obstacle(target)
        .filter(any -> !isAlone())
        .ifPresent(
            why -> {
              notes.add(RealPlace.oneCopy(why));
              room = OptionalInt.of(1);
            });
    copies = target.copies(isAlone());
    egress = new EgressNotes(copies.egress());
    begin();
    failures = new RealFailures(plan);
    directory = plan.createDirectory();
    warnings = new WarningList(plan, directory, progress);
  }

  private boolean isAlone() {
    return room.equals(OptionalInt.of(1));
  }

  /** Begins the table, or begins it again. Only the failures that were confirmed stay. */
  private void begin() {
    traffic.clear();
    count(RealCells.of(plan.space(), target, plan.shard(), plan.step(), notes::add));
    List<Cell> cells =
        new ArrayList<>(RealCells.inOrder(trials, target, plan.bounds().seeds(), hasTimeLimit()));
    settled.forEach(each -> cells.remove(each.cell()));
    planned = cells;
    planner =
        new TablePlanner(
            trials,
            cells,
            plan.space().workload().settings().get(CommandWorkload.RECOVERY_LIMIT),
            RealCells.calls(plan.space(), target, plan.shard(), plan.step(), plan.bounds().seeds()),
            this);
    place =
        new RealPlace(
            Trial.named("table")
                .target(target)
                .on(new SimEnvironment())
                .workload(workload)
                .seed(1)
                .store(plan.store())
                .origin(plan.commands().search())
                .plan(),
            trials,
            copies,
            room);
  }

  ClusterSearch.Result run() throws TrialException, IOException {
    notes.addAll(target.changes());
    notes.forEach(note -> progress.say("note: " + note));
    notes.add(target.suite().orElseThrow().note());
    progress.say(target.suite().orElseThrow().note());
    progress.say(
        "starting %s on %s; faults hit %s"
            .formatted(
                target.files(), target.place(), String.join(", ", RealCells.faulted(target))));
    save(false, List.of());
    try (copies) {
      Optional<TableRun.Unfit> unfit;
      do {
        unfit = new TableRun(planner, place, this).run();
      } while (unfit.filter(this::beginsAgain).isPresent());
      unfit.ifPresent(this::count);
    } catch (TrialException | IOException | RuntimeException e) {
      boolean isStopped =
          e instanceof TrialException trial && trial.kind() == TrialException.Kind.INTERRUPTED;
      save(
          !isStopped,
          isStopped ? List.of() : List.of(Secrets.masked(String.valueOf(e.getMessage()))));
      throw e;
    }
    long nanos = System.nanoTime() - startNanos;
    if (tally.unfit().isEmpty() && failures.failingBuild() == 0) {
      tally.table().shortfall(Duration.ofNanos(nanos)).ifPresent(notes::add);
    }
    notes.addAll(failures.notes());
    return new ClusterSearch.Result(
        save(!end.interrupted().getAsBoolean(), List.of()),
        plan.space(),
        new ExplorationProgress(
            settled.size(), 0, 0, nanos, 0, failed(), List.of(), Coverage.NONE, Optional.empty()),
        Map.of(),
        Optional.empty(),
        settled.isEmpty() && !trials.cells().isEmpty() && tally.unfit().isEmpty(),
        tally.unfit());
  }

  /**
   * Begins the table again if a service has turned out to be a job, or if the closed way out,
   * traffic or copies may be the cause.
   */
  private boolean beginsAgain(TableRun.Unfit unfit) {
    Optional<? extends RealStack> withJobs =
        target.withNewJobs(unfit.result().details().jobs(), this::note);
    Optional<TrafficMode> milder =
        traffic.stream()
            .flatMap(each -> each.fallback().stream())
            .findFirst()
            .filter(any -> unfit.result().outcome() == RecoveryResult.Outcome.UNUSABLE_TESTS);
    Optional<EgressPolicy.Retry> retry =
        withJobs.isEmpty() ? copies.egress().retry() : Optional.empty();
    if (withJobs.isPresent()) {
      target = withJobs.get();
    } else if (retry.isPresent()) {
      useTraffic(workload);
      progress.say(egress.of(retry.get()));
    } else if (milder.isPresent()) {
      lowerTraffic(milder.get(), unfit.result());
    } else if (unfit.wasAmongCopies() && mayBeDisturbed(unfit.result())) {
      copies.runAlone();
      useOneCopy(
          "the tests were unreliable while other copies ran. They may keep state on this machine that is valid for only one copy, or the machine may be too small: "
              + unfit.result().words());
    } else if (copies.runAlone()) {
      useOneCopy(
          "the tests may need a container_name, which only one copy can have: "
              + unfit.result().words());
    } else {
      return false;
    }
    begin();
    changed();
    return true;
  }

  /** Only tests on the host could pass because they reach another copy. */
  private boolean mayBeDisturbed(RecoveryResult unfit) {
    return unfit.outcome() != RecoveryResult.Outcome.CANNOT_FAIL
        || target.suite().orElseThrow().usesHost();
  }

  private void lowerTraffic(TrafficMode milder, RecoveryResult unfit) {
    String why = "the tests were unreliable while Ordeal repeated their requests: " + unfit.words();
    useTraffic(workload.with(workload.settings().with(CommandWorkload.TRAFFIC, milder)));
    noteTraffic(
        milder == TrafficMode.READS
            ? "Ordeal begins again and repeats only reads, since " + why
            : TrafficNote.ofTests(why).words());
  }

  private void useTraffic(WorkloadPlan next) {
    workload = next;
    notes.removeAll(trafficNotes);
  }

  private void noteTraffic(String words) {
    trafficNotes.add(words);
    note(words);
  }

  /** The traffic gets another chance, since lowering it has not helped. */
  private void useOneCopy(String why) {
    useTraffic(plan.space().workload());
    copies.egress().undoUselessOpening();
    room = OptionalInt.of(1);
    note(RealPlace.oneCopy(why));
  }

  /** Begins the tally of these cells, with the failures that were confirmed before. */
  private void count(RecoveryTrials table) {
    trials = table;
    tally = new RecoveryTally(trials);
    settled.removeIf(
        each -> !each.result().outcome().isFailure() || !trials.cells().contains(each.cell()));
    settled.forEach(this::count);
  }

  private void count(TableRun.Unfit unfit) {
    RecoveryResult result =
        copies.hindrances().stream()
            .filter(any -> unfit.result().outcome() == RecoveryResult.Outcome.UNUSABLE_TESTS)
            .reduce((first, next) -> first + " " + next)
            .map(unfit.result()::withSentence)
            .orElse(unfit.result());
    unfit
        .cell()
        .ifPresentOrElse(
            cell -> count(new Settled(cell, result, false)),
            () -> tally.addFailedStart(result.words()));
  }

  private Optional<RecoveryCell> count(Settled each) {
    return tally.add(trials.cells().indexOf(each.cell()), each.result(), each.tookEffect());
  }

  private long failed() {
    return settled.stream().filter(each -> each.result().outcome().isFailure()).count();
  }

  @Override
  public void settled(Cell cell, RecoveryResult result, Report trial) {
    if (result.outcome().isFailure()) {
      failed(trial);
    } else if (result.outcome().isPass()) {
      passed(trial.job(), result);
    } else if (result.outcome().isUnfit()) {
      notes.add(cell.name() + " has no verdict. " + result.words());
    } else {
      notes.add(
          "To repeat the unclear trial of %s, run: %s%s"
              .formatted(
                  cell.name(),
                  Shell.ordeal("replay", trial.run().orElseThrow().run().path()),
                  target.host().orElseThrow().storedOptions()));
    }
    settled.add(new Settled(cell, result, trial.tookEffect()));
    count(settled.get(settled.size() - 1)).ifPresent(progress::filled);
  }

  @Override
  public void passed(Job job, RecoveryResult result) {
    warnings.add(place.scenario(job), result, failures::accepts);
  }

  @Override
  public void failed(Report trial) {
    try {
      failures.add(
          place.scenario(trial.job()),
          trial.run().orElseThrow(),
          trial.result().details().diagnoses());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void say(String words) {
    progress.say(words);
  }

  @Override
  public void note(String words) {
    notes.add(words);
    progress.say("note: " + words);
  }

  @Override
  public void started(Baseline baseline) {
    copies.egress().unaskedCall().ifPresent(this::leaveOutFirstStarts);
    long cells = planned.stream().filter(trials.cells()::contains).count();
    // The first copy is watched without a fault, and the last shows that the tests can fail.
    String runs =
        "about "
            + Phrases.count((cells + 2) * baseline.runsOfCell(), "time")
            + (plan.space().breaksCalls() ? ", plus up to 40 for each call between services" : "")
            + target
                .suite()
                .flatMap(TestSuite::items)
                .map(any -> ", beside many runs of your write command")
                .orElse("");
    String words = egress.beforeFaults(workload.settings().get(CommandWorkload.TRAFFIC), runs);
    if (!notes.contains(words)) {
      noteTraffic(words);
    }
    copies.leftBehind().forEach(each -> progress.say("note: " + each));
  }

  private void leaveOutFirstStarts(Destination call) {
    String why = "the stack may call the outside as it starts, from " + call.words();
    RecoveryTrials rest =
        trials.without(cell -> Optional.of(why).filter(any -> cell.isFirstStart()));
    rest.leftOut().stream().skip(trials.leftOut().size()).forEach(this::note);
    planner.leaveOutFirstStarts();
    count(rest);
  }

  /** Each copy measures its own traffic, and the first speaks for all unless another has none. */
  @Override
  public void sends(TrafficNote begun) {
    if (traffic.stream().noneMatch(each -> each.hasRequests() == begun.hasRequests())) {
      noteTraffic(begun.words());
    }
    traffic.add(begun);
  }

  @Override
  public void working(String activity) {
    progress.working(activity);
    if (!hasExplainedStart && System.nanoTime() - startNanos > SLOW_START_NANOS) {
      Optional<String> refusals = egress.whileStarting();
      refusals.ifPresent(progress::say);
      hasExplainedStart = refusals.isPresent();
    }
    // Ctrl-C prints the page as it was last saved.
    if (egress.left() != savedLeft && System.nanoTime() - savedNanos > SAVE_NANOS) {
      changed();
    }
  }

  @Override
  public void endsIn(Duration time) {
    progress.endsIn(time);
  }

  @Override
  public boolean takesCells() {
    return !end.hasPassed();
  }

  @Override
  public boolean hasTimeLimit() {
    return plan.ending() != SearchPlan.Ending.MAIN_FAULTS;
  }

  @Override
  public boolean hasEnough() {
    return failures.failingBuild() >= plan.bounds().stopAfter() || end.interrupted().getAsBoolean();
  }

  @Override
  public void changed() {
    try {
      save(false, List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SearchPage save(boolean hasEnded, List<String> errors) throws IOException {
    savedLeft = egress.left();
    savedNanos = System.nanoTime();
    SortedMap<String, Long> faults = new TreeMap<>();
    settled.forEach(each -> faults.merge(each.cell().fault().fault(), 1L, Long::sum));
    List<CallRow> calls = planner.calls().rows();
    CallTable ofCalls = new CallTable(calls);
    if (ofCalls.broken() > 0) {
      faults.put("broken call", ofCalls.broken());
    }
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
                    settled.size() + ofCalls.broken(),
                    failed() + ofCalls.failed(),
                    faults,
                    new TreeSet<>(),
                    new TreeSet<>(),
                    List.of(),
                    List.of()),
                errors,
                Stream.of(
                        notes,
                        planner.notes(),
                        planner.calls().notes(),
                        copies.leftBehind(),
                        egress.tally().map(words -> hasEnded ? words : "so far, " + words).stream()
                            .toList())
                    .flatMap(Collection::stream)
                    .toList(),
                RecoveryCell.merged(tally.table().cells(), planner.suspicions()),
                plan.subject() + " on " + target.place(),
                List.of(),
                List.of(),
                tally.failedStart().orElse(""),
                calls,
                warnings.entries(),
                planner.calls().obstacle().orElse("")),
            directory);
    page.write();
    progress.saved(page);
    return page;
  }
}
