package dev.ordeal.search;

import dev.ordeal.environments.Trace;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.plan.RealCheck;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.runner.scenario.ScenarioVariants;
import dev.ordeal.runner.scenario.Shrinker;
import dev.ordeal.search.explain.Explainer;
import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.Explorer;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.SearchListener;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Shortcuts;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Shrinks the failures of a search, and decides which of them are new. */
final class Triage implements SearchListener {
  /** A scenario needs what it cannot do without in so many variants. */
  private static final int TRIES = 16;

  /** A whole trial costs more than a shrunk scenario. */
  private static final int TRIES_OF_TRIAL = 4;

  /** Beyond so many new failures, those that look like one of them wait for the next search. */
  private static final int NEW_MAX = 10;

  /** A look-alike that stays doubtful is new, so the end of the budget must not decide that. */
  private static final Duration LEAST_TO_SETTLE = Duration.ofSeconds(100);

  private static final Duration EXPLAIN_LIMIT = Duration.ofSeconds(20);

  private final SearchPlan plan;
  private final ExplorationSpace space;
  private final FailureStore store;
  private final FailureList list;
  private final TrialSimulator simulator;
  private final Shortcuts shortcuts;
  private final SearchProgress progress;
  private final Consumer<String> notes;
  private final Runnable changed;

  /** The scenario files of the failures that are listed as new, but not shrunk yet. */
  private final Map<SeedPath, Path> unsettled = new ConcurrentHashMap<>();

  private final Map<SeedPath, Repeat> repeats = new ConcurrentHashMap<>();
  private final Set<SeedPath> examined = new HashSet<>();
  private final Map<Finding, FailureStore.Kept> fresh = new LinkedHashMap<>();

  Triage(
      SearchPlan plan,
      ExplorationSpace space,
      FailureList list,
      TrialSimulator simulator,
      Shortcuts shortcuts,
      SearchProgress progress,
      Consumer<String> notes,
      Runnable changed) {
    this.notes = notes;
    this.plan = plan;
    this.space = space;
    this.list = list;
    this.simulator = simulator;
    this.shortcuts = shortcuts;
    this.progress = progress;
    this.changed = changed;
    store = new FailureStore(space, plan.store(), Shrinker.Limits.RUNS, plan.commands().trial());
  }

  FailureStore store() {
    return store;
  }

  /** Returns the new failures. */
  Map<Finding, FailureStore.Kept> fresh() {
    return fresh;
  }

  @Override
  public void note(SeedPath path, String words) {
    progress.say("seed " + path + ": " + words);
  }

  @Override
  public void suspected(SeedPath path, RunOutcome suspect) {
    list.suspect(path, suspect.failure().orElseThrow(), suspect.diagnoses(), store.command(path))
        .ifPresent(progress::suspected);
    changed.run();
  }

  @Override
  public Optional<Repeat> repeat(
      SeedPath path, RunOutcome suspect, TrialPlan exact, Optional<Trace> trace)
      throws TrialException {
    try {
      repeats.put(path, store.repeat(path, suspect, exact, trace, simulator));
    } catch (TrialException e) {
      if (e.kind() == TrialException.Kind.INTERRUPTED) {
        throw e;
      }
      return Optional.empty(); // The runs that follow show why.
    }
    return Optional.of(repeats.get(path));
  }

  @Override
  public void ended(SeedPath path, RunOutcome outcome) {
    repeats.remove(path);
    if (outcome.run().stream()
        .flatMap(run -> run.course().typedDoubts().stream())
        .noneMatch(doubt -> doubt.kind() == Doubt.Kind.STALL_NOT_AWAITED)) {
      list.dropSuspect(path);
    }
  }

  /** Lists a failure as new at once, so that a killed search has it. */
  @Override
  public Optional<TrialResult> seen(SeedPath path, RunOutcome failed) throws TrialException {
    Consumer<Path> listing =
        directory -> {
          forget(path);
          list.dropSuspect(path);
          unsettled.put(path, directory.resolve(FailureStore.SCENARIO));
          list.describe(directory, failed.diagnoses());
          listAsNew(
              path,
              signature(failed),
              directory,
              RecoveryStrategy.isMinimal(space, path) ? "" : " Shrinking has not ended.");
          if (failed.diagnoses().isEmpty()) {
            progress.seen(
                failed.failure().orElseThrow(),
                space.drawnSettings(failed.plan()),
                directory,
                store.command(path));
          }
        };
    Optional<TrialResult> result =
        Optional.ofNullable(repeats.get(path))
            .filter(second -> second.outcome().equals(failed))
            .map(Repeat::stored);
    if (result.isPresent()) {
      listing.accept(result.get().run().path());
    } else {
      // The failure has already been repeated with new classes.
      result = store.store(path, failed, shortcuts.applyTo(simulator), listing);
    }
    result.stream()
        .flatMap(stored -> suspicionsOfSimulator(stored, failed))
        .forEach(remark -> notes.accept("seed " + path + ": " + remark));
    return result;
  }

  private static Stream<String> suspicionsOfSimulator(TrialResult stored, RunOutcome failed) {
    try {
      return Stream.concat(
              failed.run().stream().flatMap(run -> run.course().suspectedGaps().stream()),
              RealCheck.ofFailure(stored.plan(), stored.run(), stored.violations()).stream())
          .map(Secrets::masked)
          .filter(stored.remarks()::contains);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void forget(SeedPath path) {
    Optional.ofNullable(unsettled.remove(path)).ifPresent(list::remove);
  }

  private void listAsNew(SeedPath path, Signature signature, Path directory, String remark) {
    Path file = directory.resolve(FailureStore.SCENARIO);
    String words = signature.failure().words().lines().findFirst().orElse("") + remark;
    list.put(
        new ListedFailure(
            State.NEW,
            Optional.of(signature),
            words,
            file,
            Optional.of(directory),
            Files.exists(file)
                ? plan.commands().recheck().apply(file, List.of())
                : store.command(path)));
    changed.run();
  }

  Signature signature(RunOutcome failed) {
    return Signature.of(failed.failure().orElseThrow(), failed.scenario(), space);
  }

  /** Shrinks the findings, and keeps those that are no duplicates. */
  void settle(List<Finding> found, Deadline deadline)
      throws TrialException, IOException, InterruptedException {
    // A stale read can be a duplicate of a lost write, so that must be listed first.
    List<Finding> findings =
        found.stream()
            .sorted(Comparator.comparing(Finding::failure, Failure.BY_HARM.reversed()))
            .toList();
    // The others did not repeat with new classes.
    unsettled.keySet().stream()
        .filter(path -> findings.stream().noneMatch(each -> each.path().equals(path)))
        .toList()
        .forEach(this::forget);
    Duration share = deadline.share(0.6 / Math.max(1, findings.size())).left();
    Function<Finding, Duration> limit =
        each ->
            deadline.interrupted().getAsBoolean()
                ? Duration.ZERO
                : Collections.min(List.of(share, deadline.left(), plan.shrinkLimit(each)));
    for (Finding each : findings) {
      if (RecoveryStrategy.isMinimal(space, each.path())) {
        continue;
      }
      progress.say(
          "%s at seed %s; shrinking it for up to %s"
              .formatted(
                  each.failure().name(),
                  each.path(),
                  Durations.text(Duration.ofSeconds(Math.max(1, limit.apply(each).toSeconds())))));
    }
    // Without a budget to share out, the worst failure need not wait until all others are shrunk.
    int threads = plan.bounds().threads();
    int atOnce = plan.ending() == SearchPlan.Ending.BUDGET ? findings.size() : threads;
    for (int from = 0; from < findings.size(); from += atOnce) {
      List<Finding> next = findings.subList(from, Math.min(findings.size(), from + atOnce));
      List<FailureStore.Kept> kept =
          store.keep(next, limit, threads, simulator, (finding, stored) -> changed.run());
      for (int i = 0; i < next.size(); i++) {
        settle(next.get(i), kept.get(i), deadline.share(1.0 / (findings.size() - from - i)));
      }
    }
  }

  private void settle(Finding finding, FailureStore.Kept first, Deadline deadline)
      throws TrialException, IOException, InterruptedException {
    SeedPath path = finding.path();
    // A run knows only its real path, and commands should name the store as the user did.
    Path run = first.directory();
    Path directory = plan.store().resolve(run.subpath(run.getNameCount() - 2, run.getNameCount()));
    if (first.shrunk().isEmpty()) {
      Signature whole = list.failing(each -> each.scenario().equals(unsettled.get(path))).get(0);
      forget(path);
      examined.add(path);
      fresh.put(finding, first);
      listAsNew(path, whole, directory, " No scenario shows it, only the trial as a whole.");
      progress.shrunk(finding, first, space, store.command(path));
      return;
    }
    boolean isCell = RecoveryStrategy.isMinimal(space, path);
    Duration most = plan.shrinkLimit(finding).dividedBy(4);
    Deadline reducing = deadline.share(0.6).atMost(most);
    FailureStore.Kept kept = isCell ? first : withFewestNeeds(finding, first, reducing);
    Shrinker.Shrunk shrunk = kept.shrunk().orElseThrow();
    Signature signature = Signature.of(shrunk.failure(), shrunk.scenario(), space);
    boolean isDuplicate = settled().stream().anyMatch(signature::is);
    boolean isCutShort = !shrunk.isMinimal() || reducing.hasPassed();

    examined.add(path);
    if (isDuplicate) {
      if (!isCell) {
        note(path, "it is a failure that is listed already");
      }
      forget(path);
      return;
    }
    if (isCell) {
      forget(path);
      fresh.put(finding, kept);
      listAsNew(path, signature, directory, "");
      if (!ServiceFault.isOneColumn(space.target(), shrunk.scenario().steps())) {
        progress.say(
            "this failure may be rare: to show a fix later, first give its scenario to recheck --save");
      }
      return;
    }
    Optional<String> withoutUpgrade =
        new UpgradeComparison(shrunk.scenario(), shrunk.failure(), finding.quickest(simulator))
            .words(deadline.atMost(most));
    forget(path);
    fresh.put(finding, kept);
    listAsNew(
        path,
        signature,
        directory,
        (isCutShort ? " Shrinking ran out of time, so it may need less." : "")
            + withoutUpgrade.map(words -> " " + words).orElse(""));
    progress.shrunk(finding, kept, space, store.command(path));
    withoutUpgrade.ifPresent(progress::say);
    Recheck around =
        plan.rechecks(deadline.atMost(most), simulator)
            .cutOffAt(deadline.atLeast(Duration.ofSeconds(1)))
            .toSave(shrunk.scenario().failingAtStall());
    if (!around.same().isEmpty()) {
      ScenarioFile.save(directory.resolve(FailureStore.SCENARIO), around);
      if (around.same().size() <= Recheck.FAILURES && around.runs() < Recheck.RUNS) {
        progress.say(
            "there was time for too few runs to show a fix later: first give the scenario to recheck --save");
      }
    }
  }

  /**
   * Adds suspects to the reports of shrunk failures. An error is only noted, since a failure counts
   * without them.
   */
  void explain(Deadline deadline) {
    fresh.forEach((finding, kept) -> {
      Optional<Shrinker.Shrunk> shrunk =
          kept.shrunk()
              .filter(each ->
                  each.scenario().length() <= Explainer.LINES_MAX
                      && each.outcome().run().isPresent()
                      && each.outcome().diagnoses().isEmpty());
      if (shrunk.isPresent()
          && !deadline.hasPassed()
          && !RecoveryStrategy.isMinimal(space, finding.path())) {
        try {
          new Explainer(
                  RunDirectory.open(kept.directory()),
                  shrunk.get().scenario().failingAtStall(),
                  simulator)
              .explainShrunk(deadline.atMost(EXPLAIN_LIMIT).left());
        } catch (TrialException | IOException e) {
          notes.accept("no suspects for " + kept.directory() + ": " + e.getMessage());
        }
      }
    });
  }

  private List<Signature> settled() {
    return list.failing(each -> !unsettled.containsValue(each.scenario()));
  }

  /** A shrunk scenario often keeps a fault or a setting only because it suits its seed. */
  private FailureStore.Kept withFewestNeeds(
      Finding finding, FailureStore.Kept kept, Deadline deadline) throws TrialException {
    Shrinker.Shrunk shrunk = kept.shrunk().orElseThrow();
    Signature signature = Signature.of(shrunk.failure(), shrunk.scenario(), space);
    for (ScenarioNeeds fewer : signature.needs().fewer()) {
      Optional<RunOutcome> failed =
          failsWith(fewer, shrunk.scenario(), shrunk.failure(), TRIES, deadline);
      Optional<FailureStore.Kept> simpler =
          failed.isEmpty()
              ? Optional.empty()
              : store.keepSimpler(finding, failed.get(), deadline::hasPassed, simulator);
      if (simpler.isPresent()) {
        return withFewestNeeds(finding, simpler.get(), deadline);
      }
    }
    return kept;
  }

  /** Returns a variant's run that shows the failure with no more than these needs. */
  private Optional<RunOutcome> failsWith(
      ScenarioNeeds needs, Scenario scenario, Failure failure, int tries, Deadline deadline)
      throws TrialException {
    for (int i = 0; i < tries && !deadline.hasPassed(); i++) {
      try {
        Scenario fewer =
            needs.restrict(
                ScenarioVariants.withSameTiming(scenario, i, 1),
                space.drawnSettings(scenario.plan()),
                space.target());
        RunOutcome outcome =
            RunOutcome.unconfirmed(
                fewer.plan(), RunOutcome.Runner.of(fewer, shortcuts.applyTo(simulator)));
        if (outcome.shows(failure) && needs.includes(signature(outcome).needs())) {
          return Optional.of(outcome);
        }
      } catch (IllegalArgumentException noSuchTrial) {
        break;
      } catch (TrialException e) {
        if (e.kind() == TrialException.Kind.INTERRUPTED) {
          throw e;
        }
        break;
      }
    }
    return Optional.empty();
  }

  /**
   * Examines one trial of each group that looks like a listed failure. A trial that lacks what each
   * known failure needs is examined even after the deadline.
   *
   * @return how many failed trials are in groups that were left out
   */
  long examineLookAlikes(Deadline deadline)
      throws TrialException, IOException, InterruptedException {
    List<FailureList.Group> groups = new ArrayList<>(list.groups());
    groups.sort(
        Comparator.comparing(
                (FailureList.Group each) -> settled().stream().anyMatch(each.signature()::mayBe))
            .thenComparing(each -> !each.first().walks()));
    long left = 0;
    for (FailureList.Group group : groups) {
      Signature trial = group.signature();
      if (examined.contains(group.first()) || settled().stream().anyMatch(trial::is)) {
        continue;
      }
      boolean isOptional = canWait(trial);
      if (!deadline.interrupted().getAsBoolean()
          && (!isOptional || (!deadline.hasPassed() && fresh.size() < NEW_MAX))) {
        examine(group.first(), deadline, isOptional);
      }
      left += examined.contains(group.first()) ? 0 : group.trials();
    }
    return left;
  }

  private boolean canWait(Signature failure) {
    return settled().stream().anyMatch(failure::mayBe)
        || list
            .failing(each -> each.state() == State.NEW && !unsettled.containsValue(each.scenario()))
            .stream()
            .anyMatch(failure::looksLike);
  }

  private void examine(SeedPath path, Deadline deadline, boolean isOptional)
      throws TrialException, IOException, InterruptedException {
    RunOutcome trial = RunOutcome.unconfirmed(store.plan(path), shortcuts.applyTo(simulator)::run);
    for (Signature listed : settled()) {
      if (trial.failure().isPresent()
          && signature(trial).mayBe(listed)
          && failsWith(
                  listed.needs(), trial.scenario(), trial.failure().get(), TRIES_OF_TRIAL, deadline)
              .isPresent()) {
        examined.add(path);
        return;
      }
    }
    if (isOptional && deadline.hasPassed()) {
      return;
    }

    ExplorationProgress again =
        new Explorer(
                space,
                new Explorer.Bounds(1, 1, Durations.LONGEST, 1, 1),
                new Corpus(1, 1, List.of(path)),
                simulator)
            .telling(this)
            .until(any -> isOptional ? deadline.hasPassed() : deadline.interrupted().getAsBoolean())
            .run(any -> {});
    settle(again.findings(), deadline.atLeast(LEAST_TO_SETTLE));
  }
}
