package dev.ordeal.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.search.PageKeeper.State;
import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.CoveragePlan;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.SearchListener;
import dev.ordeal.search.explorer.SeedFile;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Shortcuts;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A search of a cluster from start to end: the known failures, the probe, the trials and shrinking.
 * Its page and its corpus are kept up to date, so a killed search loses no failure.
 */
public final class ClusterSearch {
  private static final long SLOW_START_NANOS = 60_000_000_000L;
  private static final long SAVE_EVERY_NANOS = 5_000_000_000L;

  /**
   * A search that has ended.
   *
   * @param space with what the probe has learned
   * @param fresh the new failures that its trials found
   * @param lacksTime whether the limit cut off all trials, or the comparison that a pass needs
   * @param unfit says why the tests of a stack can judge no fault
   */
  public record Result(
      SearchPage page,
      ExplorationSpace space,
      ExplorationProgress trials,
      Map<Finding, FailureStore.Kept> fresh,
      Optional<CoveragePlan.Status> plan,
      boolean lacksTime,
      Optional<String> unfit) {}

  private volatile SearchPlan plan;
  private final TrialSimulator simulator;
  private final SearchProgress progress;
  private final PageKeeper page;
  private final Deadline end;
  private final SearchTimes times;
  private final List<String> triedEarlier;
  private volatile FailureList list = new FailureList();
  private final Shortcuts shortcuts = new Shortcuts();
  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final long startNanos = System.nanoTime();
  private volatile TrialCounts counts = new TrialCounts();
  private volatile Optional<CoveragePlan.Status> status = Optional.empty();
  private volatile Optional<SimulatedTable> recovery = Optional.empty();
  private long savedNanos = startNanos;
  private boolean hasWarned;
  private final AtomicBoolean hasAdvised = new AtomicBoolean();

  /** What trials have said of their starts. It is shown only while the first start is slow. */
  private final Queue<String> obstacles = new ConcurrentLinkedQueue<>();

  private volatile boolean hasStarted;

  private final FailedStart failedStart = new FailedStart();

  /** The time of the trials before the search began again. */
  private long spentNanos;

  private ClusterSearch(
      SearchPlan plan,
      TrialSimulator simulator,
      SearchProgress progress,
      BooleanSupplier interrupted)
      throws IOException {
    this.plan = plan;
    this.simulator =
        simulator.telling(
            new TrialListener() {
              @Override
              public void progress(Progress now) {
                tellOfTrial(now);
              }

              @Override
              public void said(String line) {
                if (!hasStarted) {
                  obstacles.add(line);
                }
              }
            });
    this.progress = progress;
    times = new SearchTimes(progress.preparation());
    triedEarlier =
        plan.corpus().isEmpty() ? List.of() : new SeedFile(plan.corpus().get().path(), "").tried();
    page = new PageKeeper(plan, progress, SearchPage::write, () -> System.nanoTime() - startNanos);
    SharedFiles.willStoreIn(plan.store());
    end = Deadline.after(hasBudget() ? plan.bounds().time() : Durations.LONGEST, interrupted);
  }

  /**
   * Searches.
   *
   * @throws TrialException if the harness failed; the page then says so, and has what was found
   */
  public static Result run(
      SearchPlan plan,
      TrialSimulator simulator,
      SearchProgress progress,
      BooleanSupplier interrupted)
      throws TrialException, IOException, InterruptedException {
    if (plan.isReal()) {
      return new RealSearch(plan, progress, interrupted).run();
    }
    List<SeedPath> earlier =
        plan.corpus().isEmpty() ? List.of() : new SeedFile(plan.corpus().get().path(), "").read();
    ClusterSearch search = new ClusterSearch(plan, simulator, progress, interrupted);
    try {
      return search.run(earlier);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (TrialException | IOException | RuntimeException e) {
      search.save(State.after(e, interrupted.getAsBoolean()));
      throw e;
    }
  }

  private void tellOfTrial(Progress now) {
    progress.inTrial(now.phase());
    hasStarted |= now.ok() > 0 || counts.tried().trials() > 0;
    if (hasStarted) {
      obstacles.clear();
      return;
    } else if (System.nanoTime() - startNanos <= SLOW_START_NANOS) {
      return;
    }
    for (String line = obstacles.poll(); line != null; line = obstacles.poll()) {
      progress.say("the first start is slow: " + line);
    }
    if (!hasAdvised.getAndSet(true)) {
      plan.stack()
          .ifPresent(stack ->
              progress.say(
                  "the first start has taken over a minute (%s), and each trial needs one. %s"
                      .formatted(now.phase(), Commands.onDocker(plan.space()))));
    }
  }

  private Deadline cutOff() {
    return end.withOvertimeOf(plan.bounds().time());
  }

  private boolean hasBudget() {
    return plan.ending() == SearchPlan.Ending.BUDGET;
  }

  private Result run(List<SeedPath> earlier)
      throws TrialException, IOException, InterruptedException {
    plan.stack().ifPresent(compose -> compose.notes().forEach(progress::say));
    if (hasBudget()) {
      progress.say("on top of the budget: repeating and storing each failure");
    }
    changed();
    checkKnown();
    return search(earlier);
  }

  private void checkKnown() throws TrialException, IOException, InterruptedException {
    if (plan.known().isPresent()) {
      times.enter(SearchTimes.Phase.KNOWN_SCENARIOS);
      progress.working("running the known scenarios");
      progress.say("running the scenarios in " + plan.known().get());
      new KnownFailures(plan, plan.known().get(), list, simulator, notes::add)
          .check(end.share(0.5), cutOff(), this::changed);
    }
  }

  private Result search(List<SeedPath> earlier)
      throws TrialException, IOException, InterruptedException {
    failedStart.clear();
    ExplorationSpace given = shortcuts.applyTo(plan.space());
    Optional<SystemProbe> probe = Optional.empty();
    long begun = System.nanoTime();
    if (SystemProbe.fits(given)) {
      times.enter(SearchTimes.Phase.PROBE);
      progress.working("probing");
      progress.say("probing " + given.target().name() + ", with each node out in turn");
      probe = SystemProbe.within(cutOff().left(), given, simulator, shortcuts);
      if (shortcuts.beginsAgain()) {
        return search(earlier);
      }
    }
    ExplorationSpace space = probe.map(done -> done.applyTo(given)).orElse(given);
    probe.ifPresent(done -> progress.learned(done, space));
    hasStarted |= probe.flatMap(done -> done.outcome().run()).isPresent();
    if (probe.isPresent()
        && !hasStarted
        && plan.stack().isEmpty()
        && TargetFile.describes(given.target())) {
      keepLogsOfFailedStart(probe.get(), given);
    }
    probe
        .filter(done -> done.outcome().run().isPresent())
        .ifPresent(done -> failedStart.add(done.path(), done.outcome(), false));

    List<SeedPath> first = new ArrayList<>(probe.map(SystemProbe::failed).orElse(List.of()));
    first.addAll(RecoveryStrategy.beforeWalks(space, plan.bounds().firstSeed()));
    plan.corpus().ifPresent(file -> first.addAll(file.share().apply(earlier)));
    Corpus corpus = Corpus.of(plan.bounds(), plan.step(), first);
    if (hasBudget()) {
      corpus.alternate();
    }
    Optional<CoveragePlan> coverage =
        corpus.planAfter(probe, Duration.ofNanos(System.nanoTime() - begun), space);
    coverage.ifPresent(each -> each.resume(triedEarlier, plan.shard(), plan.step()));
    recovery =
        RecoveryStrategy.trials(space)
            .map(cells ->
                new SimulatedTable(
                    cells, page.directory(), RecoveryStrategy.hasOnlyTable(space), this::warn));
    RecoveryStrategy.trials(space).stream()
        .flatMap(table -> table.leftOut().stream())
        .filter(words -> !notes.contains(words))
        .forEach(this::note);
    Triage triage =
        new Triage(plan, space, list, simulator, shortcuts, progress, this::note, this::changed);
    Consumer<ExplorationProgress> tell =
        now -> {
          counts.update(now, triage.store());
          status = coverage.map(CoveragePlan::status).filter(each -> each.known() > 0);
          status.ifPresent(progress::planned);
          progress.progress(now, triage.store());
          if (System.nanoTime() - savedNanos > SAVE_EVERY_NANOS) {
            savedNanos = System.nanoTime();
            plan.corpus().ifPresent(file -> keep(file, space, earlier, corpus));
            changed();
          }
        };
    progress.endsIn(plan.bounds().time().minusNanos(spentNanos));
    Explorer explorer = explorer(space, corpus, triage);
    times.enter(SearchTimes.Phase.NEW_TRIALS);
    ExplorationProgress trials = explorer.run(tell);
    times.repeated(explorer.timeOfRepeats());
    Optional<ComposeTarget> withJobs =
        recovery.flatMap(table -> plan.stack().orElseThrow().withNewJobs(table.jobs(), this::note));
    if (withJobs.isPresent()) {
      plan = plan.with(withJobs.get());
      counts = new TrialCounts();
      shortcuts.forgetSamples();
      list = new FailureList();
      checkKnown();
      return search(earlier);
    }
    if (trials.findings().isEmpty() && shortcuts.beginsAgain()) {
      spentNanos += trials.nanos();
      progress.say("beginning again, since the trials so far took that shortcut");
      list.dropSuspects();
      counts = new TrialCounts();
      return search(earlier);
    }
    notes.addAll(shortcuts.notes());
    failedStart.forEachUnexcused(triage::suspected);
    tell.accept(trials);
    counts.neverReached().forEach(this::note);
    recovery.ifPresent(table ->
        notes.addAll(table.notes(plan.stack().orElseThrow(), Duration.ofNanos(trials.nanos()))));
    notes.addAll(failedStart.notes(plan, triage.store(), shortcuts.applyTo(simulator)));
    Optional<String> unfit = recovery.flatMap(SimulatedTable::unfit).or(failedStart::reason);
    failedStart.reason().ifPresent(why -> counts.lackStart(why, plan.commands().search()));
    if (unfit.isEmpty() && TargetAbilities.of(space.target()).has(ServicesTarget.class)) {
      counts.requireFault(plan.commands().search()).ifPresent(this::note);
    }
    if (trials.seeds() == 0 && hasBudget() && !end.interrupted().getAsBoolean()) {
      notes.add("No trial ended within the budget: give the search more time.");
    }
    boolean isUnchecked =
        unfit.isEmpty()
            && trials.findings().isEmpty()
            && !end.interrupted().getAsBoolean()
            && !explorer.hasCheckedShortcuts();
    if (isUnchecked) {
      counts.lackComparison(plan.commands().search()).ifPresent(notes::add);
    }
    plan.corpus().ifPresent(file -> progress.say(keep(file, space, earlier, corpus)));
    changed();
    Deadline examination = hasBudget() ? end : end.atMost(plan.examinationLimit());
    if (!end.interrupted().getAsBoolean()) {
      progress.working("shrinking");
      times.enter(SearchTimes.Phase.SHRINKING);
      progress.endsIn(examination.left());
      triage.settle(trials.findings(), hasBudget() ? end : examination.share(0.85));
    }
    if (plan.known().isPresent()) {
      long left =
          triage.examineLookAlikes(
              hasBudget() ? end : end.atMost(plan.bounds().time().dividedBy(4)));
      if (left > 0) {
        notes.add(
            Phrases.count(left, "failed trial")
                + " looked like a listed failure, and there was no time to make sure.");
      }
    }
    if (!hasBudget()) {
      progress.working("comparing each failure with runs that pass, for its report");
      times.enter(SearchTimes.Phase.EXPLAINING);
      triage.explain(examination);
    }
    if (space.isOfJavaPrograms()
        && space.target().upgraded().isPresent()
        && !counts.hasUpgraded()) {
      notes.add("The target has a next version, but no trial upgraded a node.");
    }
    return new Result(
        save(new State(!end.interrupted().getAsBoolean(), counts.brokenActions())),
        space,
        trials,
        triage.fresh(),
        status,
        isUnchecked || trials.seeds() == 0,
        unfit);
  }

  /**
   * A file whose cluster does not start without a fault is more likely to be wrong than its system.
   * The start runs again with a folder for its logs, and its error ends the search.
   */
  private void keepLogsOfFailedStart(SystemProbe probe, ExplorationSpace space)
      throws TrialException {
    progress.working("repeating the start, to keep its logs");
    simulator.store(
        new FailureStore(space, plan.store(), 0).plan(probe.path()), TrialListener.NONE);
  }

  /** Of a budget, a fifth is left for failures, and half once there is a new one. */
  private Explorer explorer(ExplorationSpace space, Corpus corpus, Triage triage) {
    Explorer.Bounds given = plan.bounds();
    Deadline half = end.share(0.5);
    Deadline usual =
        hasBudget() ? end : Deadline.after(given.time().minusNanos(spentNanos), end.interrupted());
    Deadline limit = plan.ending() == SearchPlan.Ending.MAIN_FAULTS ? end : usual;
    Explorer.Bounds bounds =
        new Explorer.Bounds(
            given.firstSeed(),
            given.seeds(),
            limit.share(hasBudget() ? 0.8 : 1).left(),
            Integer.MAX_VALUE,
            given.threads());
    List<Signature> known = list.known();
    Set<SeedPath> lookAlikes = ConcurrentHashMap.newKeySet();
    Explorer explorer =
        new Explorer(space, bounds, corpus, simulator)
            .postponingStallsWithin(hasBudget() ? bounds.time() : usual.left())
            .endingWithin(limit.withOvertimeOf(given.time()).left())
            .taking(
                shortcuts,
                () -> !end.interrupted().getAsBoolean() && failedStart.reason().isEmpty())
            .until(now -> failedStart.reason().isPresent())
            .until(now -> end.hasPassed() || (!now.findings().isEmpty() && half.hasPassed()))
            .until(now ->
                recovery
                    .filter(table ->
                        table.unfit().isPresent() || (usual.hasPassed() && table.table().mayEnd()))
                    .isPresent())
            // A finding that looks like a known failure may still turn out to be that one.
            .until(now ->
                now.findings().stream()
                        .filter(each -> !lookAlikes.contains(each.path()))
                        .filter(each ->
                            known.stream()
                                .map(Signature::failure)
                                .noneMatch(each.failure()::isShownBy))
                        .count()
                    >= given.stopAfter())
            // Waiting out a stall takes long, so one that looks known is examined later.
            .onlyFor((path, failure) ->
                !failure.isStall()
                    || known.stream().map(Signature::failure).noneMatch(failure::isShownBy))
            .telling(
                new SearchListener() {
                  @Override
                  public void note(SeedPath path, String words) {
                    triage.note(path, words);
                  }

                  @Override
                  public void suspected(SeedPath path, RunOutcome suspect) {
                    triage.suspected(path, suspect);
                  }

                  @Override
                  public Optional<Repeat> repeat(
                      SeedPath path, RunOutcome suspect, TrialPlan exact, Optional<Trace> trace)
                      throws TrialException {
                    return triage.repeat(path, suspect, exact, trace);
                  }

                  @Override
                  public boolean isKnown(RunOutcome failed) {
                    return (plan.stack().isPresent() && failedStart.excuses(failed))
                        || known.stream().anyMatch(triage.signature(failed)::mayBe);
                  }

                  @Override
                  public boolean mayBeAnotherBug(SeedPath path, RunOutcome failed) {
                    return space.isPlanned()
                        && path.kind() != SeedPath.Kind.CELL
                        && list.bringsNewFault(triage.signature(failed))
                        && lookAlikes.add(path);
                  }

                  @Override
                  public Optional<TrialResult> seen(SeedPath path, RunOutcome failed)
                      throws TrialException {
                    return triage.seen(path, failed);
                  }

                  @Override
                  public void ended(SeedPath path, RunOutcome outcome) {
                    triage.ended(path, outcome);
                    outcome.run().ifPresent(counts::add);
                    plan.stack()
                        .ifPresent(
                            stack -> failedStart.add(path, outcome, stack.suite().isPresent()));
                    outcome.run().ifPresent(run -> warnOnce(path, run.course()));
                    progress.ran(outcome.plan());
                    recovery
                        .filter(table -> !failedStart.excuses(outcome))
                        .flatMap(table -> table.add(path, outcome))
                        .ifPresent(cell -> {
                          progress.filled(cell);
                          changed();
                        });
                    if (outcome.failure().isPresent()) {
                      list.count(path, triage.signature(outcome), triage.store().command(path));
                    }
                  }
                });
    boolean walksFollowTable =
        plan.ending() == SearchPlan.Ending.MAIN_FAULTS
            && !RecoveryStrategy.hasOnlyTable(space)
            && plan.known().isEmpty()
            && given.stopAfter() == Integer.MAX_VALUE;
    if (plan.ending() == SearchPlan.Ending.MAIN_FAULTS) {
      explorer.abortingOnce(
          () -> usual.hasPassed() && recovery.filter(table -> table.table().mayEnd()).isPresent());
    }
    return plan.ending() == SearchPlan.Ending.LOST_WRITE || walksFollowTable
        ? explorer.untilBothKinds()
        : explorer;
  }

  private synchronized void warnOnce(SeedPath path, Course course) {
    course.refusedShortcuts().stream().filter(words -> !notes.contains(words)).forEach(this::note);
    List<String> warnings = course.warnings();
    if (!hasWarned && !warnings.isEmpty()) {
      hasWarned = true;
      warnings.forEach(words ->
          note("seed " + path + ": " + ServicesTarget.namesOf(plan.space().target()).in(words)));
    }
  }

  /** Says something at once, and keeps it for the page. */
  private void note(String words) {
    notes.add(words);
    progress.say("note: " + words);
  }

  /** Writes the corpus, and returns its size in words. Other machines decide about their share. */
  private String keep(
      SearchPlan.CorpusFile file, ExplorationSpace space, List<SeedPath> earlier, Corpus corpus) {
    Set<SeedPath> all = new HashSet<>(earlier);
    file.share().apply(earlier).forEach(all::remove);
    all.addAll(corpus.fruitful());
    Set<String> tried = space.isPlanned() ? corpus.plan(space).tried() : Set.of();
    try {
      new SeedFile(file.path(), space.replayCommand()).write(all, tried);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return space.isPlanned()
        ? "%d tried items in %s, before %d"
            .formatted(tried.size(), file.path(), triedEarlier.size())
        : "%d trials in %s, before %d".formatted(all.size(), file.path(), earlier.size());
  }

  private void warn(Scenario scenario, RecoveryResult result) {
    page.warnings()
        .add(
            scenario,
            result,
            warning -> list.known().stream().anyMatch(each -> each.failure().isLike(warning)));
  }

  private void changed() {
    try {
      save(State.RUNNING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized SearchPage save(State state) throws IOException {
    List<FailureEntry> failures = new ArrayList<>(list.entries(plan, page.directory()));
    if (plan.space().isPlanned()) {
      failures.addAll(list.withOtherFaults());
    }
    return page.save(
        state,
        new PageKeeper.Findings(
            plan.subject(),
            failures,
            counts.tried(),
            Stream.concat(notes.stream(), status.map(CoveragePlan.Status::words).stream()).toList(),
            recovery.map(table -> table.table().cells()).orElse(List.of()),
            recovery.flatMap(SimulatedTable::failedStart).or(failedStart::reasonOfCell)),
        new PageKeeper.OfSimulator(counts.connections(), times.phases()),
        PageKeeper.OfRequests.NONE);
  }
}
