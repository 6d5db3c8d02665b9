package dev.ordeal.junit.world;

import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.Debugging;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.walk.TimeText;
import dev.ordeal.search.explorer.Corpus;
import dev.ordeal.search.explorer.FreshBoots;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.search.explorer.Strategy;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Chooses the runs of a test. A saved failure comes first, and then a run without faults, which
 * collects the moments for later faults; these two must run alone. After them every second run
 * tries one of the {@link Suspects}, and the {@link Corpus} chooses the others. The {@link
 * RaceRuns} come in between.
 */
final class TestStrategy implements Strategy {
  /** The cause of the failure of a run that was given up. */
  static final String NO_VERDICT = "no verdict";

  /** A worker that is new takes about as long as the first run did. */
  private static final int SLOWER_THAN_FIRST = 3;

  /** A run that has ended must also end with new classes, which are not compiled yet. */
  private static final int REPETITION_FACTOR = 10;

  /** A small budget must not make an ordinary run look endless. */
  private static final long LEAST_RUN_MILLIS = 30_000;

  /** The kinds of moments get their bits above those of the logs. */
  private static final int KINDS = 1 << 16;

  /** A run that passed, and the moments at which one more fault can land in it. */
  private record Parent(TestRecipe recipe, List<String> moments) {}

  private final TestSearch.Request request;
  private final TestTarget test;
  private final TestFolder folder;
  private final Corpus corpus;
  private final RaceRuns races;
  private final Map<SeedPath, Races> switching = new HashMap<>();
  private final Tally tally = new Tally();
  private final Map<SeedPath, TestTarget> chosen = new HashMap<>();
  private final Map<SeedPath, Parent> parents = new HashMap<>();

  /** The assumptions that did not hold, one for each run that they ended. */
  private final List<TestSkipped> skipped = new ArrayList<>();

  private final Map<SeedPath, Integer> numbers = new HashMap<>();
  private final List<TestRecipe> abandoned = new ArrayList<>();
  private final LongSummaryStatistics laterRunMillis = new LongSummaryStatistics();
  private final boolean mayRedate;
  private volatile Optional<LocalDate> laterDate = Optional.empty();
  private Optional<TestRecipe> saved;
  private long begunMillis;
  private long firstRunMillis;

  private long lastSeed;
  private int runs;
  private int raceRuns;

  TestStrategy(
      TestSearch.Request request,
      TestTarget test,
      TestFolder folder,
      Optional<TestRecipe> saved,
      boolean mayRedate) {
    this.mayRedate = mayRedate;
    this.request = request;
    this.test = test;
    this.folder = folder;
    this.saved = saved;
    this.races = new RaceRuns(request);
    this.corpus = new Corpus(request.firstSeed() + 2, 2, List.of());
  }

  @Override
  public synchronized SeedPath next() {
    if (saved.isPresent()) {
      return repeat(
          SeedPath.of(saved.get().seed()), races.allowed(saved.get()), races.usualLooking());
    }
    int run = runs++ - raceRuns;
    // Otherwise chance would decide whether a short search passes.
    Optional<String> mild = tally.mildFault().filter(any -> run > 1 && runs == request.seeds());
    if (mild.isPresent()) {
      return choose(
          SeedPath.of(request.firstSeed() + run),
          test.drawing(TestDraw.inheriting(List.of(mild.get()))));
    }
    Optional<RaceRuns.Run> race = races.next(!tally.calm().isEmpty());
    if (race.isPresent()) {
      TestRecipe recipe = race.get().recipe();
      return repeat(
          new SeedPath(recipe.seed(), List.of(++raceRuns), SeedPath.Kind.RACES),
          recipe,
          race.get().looking());
    }
    if (run == 0) {
      begunMillis = System.currentTimeMillis();
      return choose(SeedPath.of(request.firstSeed()), test);
    }
    SeedPath path = run % 2 == 1 ? SeedPath.of(request.firstSeed() + run) : corpus.next();
    while (!path.changes().isEmpty() && parent(path).recipe().faults().isEmpty()) {
      path = corpus.next();
    }
    return choose(path, path.changes().isEmpty() ? fresh(path.seed(), run) : mutation(path));
  }

  private SeedPath repeat(SeedPath path, TestRecipe recipe, Races.Looking looking) {
    switching.put(path, new Races(looking, recipe.switches()));
    return choose(
        path, test.varying(recipe.varied()).drawing(TestDraw.inheriting(recipe.faults())));
  }

  private SeedPath choose(SeedPath path, TestTarget target) {
    chosen.put(path, target);
    numbers.put(path, runs);
    lastSeed = path.seed();
    return path;
  }

  /** Three in four of the corpus' fresh seeds also hit a first start. */
  private TestTarget fresh(long seed, int run) {
    Optional<String> atStart =
        run % 2 == 0 && (seed - request.firstSeed()) % 8 != 0
            ? tally.faultAtFirstStart(seed)
            : Optional.empty();
    return test.drawing(
        draw(TestDraw.Kind.FAULTS_AND_SETTINGS, seed, run, atStart.stream().toList()));
  }

  /** Keeps seed and settings, so the run is its parent's until a fault is added or replaced. */
  private TestTarget mutation(SeedPath path) {
    SplittableRandom random = new SplittableRandom(path.toString().hashCode());
    List<String> faults = new ArrayList<>(parent(path).recipe().faults());
    if (faults.size() > 1 && random.nextBoolean()) {
      faults.remove(random.nextInt(faults.size()));
    }
    return test.varying(parent(path).recipe().varied())
        .drawing(TestDraw.oneMore(random.nextLong(), parent(path).moments(), faults));
  }

  private Parent parent(SeedPath path) {
    return parents.get(
        new SeedPath(path.seed(), path.changes().subList(0, path.changes().size() - 1)));
  }

  private TestDraw draw(TestDraw.Kind kind, long seed, int run, List<String> inherited) {
    return new TestDraw(kind, seed, run, tally.calm(), tally.troubled(), inherited, Long.MAX_VALUE);
  }

  @Override
  public synchronized Choice trial(SeedPath path) {
    TestTarget target = chosen.remove(path);
    // The seed decides, since a mutation or a race must boot as the run that it comes from.
    boolean keepsDisks =
        saved
            .map(TestRecipe::keptDisks)
            .orElse(!FreshBoots.include(path.seed() - request.firstSeed()));
    TrialPlan plain = FreshBoots.withKeptDisks(target.plan(request, path.seed()), keepsDisks);
    Races wanted =
        Objects.requireNonNullElse(
            switching.remove(path), new Races(races.usualLooking(), List.of()));
    TrialPlan whole =
        plain.with(
            plain
                .environment()
                .with(wanted.settings())
                .with(saved.map(TestRecipe::imageJava).orElse(request.imageJava()).setting()));
    boolean keepsLogs = runs == 1;
    boolean choosesDate = mayRedate && runs <= 1;
    long least = leastMillis();
    long ofRepetition = REPETITION_FACTOR * Math.max(least, request.budget().toMillis());
    AtomicLong limit = new AtomicLong(limitMillis());
    return new Choice(
        path,
        whole,
        simulator ->
            plan -> {
              SimulatedTrial run =
                  races.run(
                      TestTarget.within(limit.get(), plan),
                      (keepsLogs ? folder.keepingLogs(simulator) : simulator)::run);
              // If a shortcut caused the loop, the repetition is a run of the usual length.
              limit.set(isAbandoned(run) ? least : Math.max(limit.get(), ofRepetition));
              List<String> later = TestOutcome.texts(run.history(), TestOutcome.LATER_DATE);
              if (choosesDate && !later.isEmpty()) {
                laterDate = Optional.of(LocalDate.parse(later.get(0)));
                return run.judged(new Verdict.Unknown("A certificate was not valid yet."));
              }
              return judged(run);
            });
  }

  /** Returns the day on which the search must begin again, if its first runs were too early. */
  Optional<LocalDate> laterDate() {
    return laterDate;
  }

  /** Returns the real time after which a run is abandoned. */
  synchronized long limitMillis() {
    return Debugging.isOn() ? Long.MAX_VALUE : Math.max(leastMillis(), request.budget().toMillis());
  }

  private long leastMillis() {
    return Math.max(SLOWER_THAN_FIRST * firstRunMillis, LEAST_RUN_MILLIS);
  }

  /** A run that the simulator has given up fails the test. */
  private SimulatedTrial judged(SimulatedTrial run) {
    if (run.verdict().status() != Verdict.Status.UNKNOWN
        || TestSkipped.of(run).isPresent()
        || isAbandoned(run)) {
      return run;
    }
    String reason = run.verdict().reason();
    return run.judged(
        new Verdict.Invalid(
            reason, Findings.NONE, null, new Anomaly(NO_VERDICT, reason, List.of())));
  }

  @Override
  public boolean isAbandoned(SimulatedTrial run) {
    return !TestOutcome.completed(run.history(), TestOutcome.ABANDON).isEmpty();
  }

  @Override
  public synchronized void learn(SeedPath path, SimulatedTrial run) {
    TestRecipe done = TestRecipe.of(path.seed(), run);
    if (isAbandoned(run)) {
      abandoned.add(done);
    }
    if (saved.isPresent()) {
      if (run.verdict().status() == Verdict.Status.VALID
          && done.faults().containsAll(saved.get().faults())
          && done.switches().containsAll(saved.get().switches())) {
        tally.note("The saved failure ran first, and passed: " + folder.failure());
      } else {
        tally.warn(
            "The saved failure was not checked, since a "
                + (done.switches().containsAll(saved.get().switches()) ? "fault" : "switch")
                + " was not injected, or an assumption or an excused error ended it: "
                + folder.failure());
      }
      saved = Optional.empty();
      return;
    }
    if (TestOutcome.completed(run.history(), TestOutcome.EXCUSED).isEmpty()) {
      TestSkipped.of(run).ifPresent(skipped::add);
    } else {
      tally.addExcused();
    }
    if (run.verdict().status() == Verdict.Status.VALID) {
      tally.add(path, run);
      races.learn(done, run);
    }
    if (run.verdict().status() == Verdict.Status.VALID && path.kind() != SeedPath.Kind.RACES) {
      parents.put(path, new Parent(done, run.course().eventKinds()));
      BitSet reached = (BitSet) run.footprint().clone();
      run.course()
          .eventKinds()
          .forEach(each -> reached.set(KINDS + Math.floorMod(Tally.kind(each).hashCode(), KINDS)));
      corpus.add(path, reached);
    }
    if (runs == 1) { // The first run also downloads and loads the classes.
      firstRunMillis = System.currentTimeMillis() - begunMillis;
    }
  }

  @Override
  public synchronized void took(SeedPath path, Duration time) {
    if (runs > 1) {
      laterRunMillis.accept(time.toMillis());
    }
  }

  @Override
  public int states() {
    return corpus.states();
  }

  @Override
  public boolean isFixed(String setting) {
    return false;
  }

  synchronized void beginBudget() {
    begunMillis = System.currentTimeMillis();
  }

  synchronized long lastSeed() {
    return lastSeed;
  }

  /** Returns how many runs have begun, besides that of a saved failure. */
  synchronized int runs() {
    return runs;
  }

  /** Returns the number of a run, counted from 1. */
  synchronized int number(SeedPath path) {
    return numbers.get(path);
  }

  /**
   * Returns whether the first run was skipped, a run did not end, or the budget is used and a fault
   * has landed.
   */
  synchronized boolean isEnough() {
    if (races.hung().isPresent() || !abandoned.isEmpty()) {
      return true;
    }
    return tally.seeds() == 0 ? !skipped.isEmpty() : !tally.lacksFaults() && !fitsAnotherRun();
  }

  /** A run that was cut off at the end of the budget could hide a loop, so it must not begin. */
  private boolean fitsAnotherRun() {
    long budget = request.budget().toMillis();
    long left = budget - (System.currentTimeMillis() - begunMillis);
    return left > 0 && laterRunMillis.getAverage() < left + budget / 10.0;
  }

  /** Sums up a search without a failure. A pass needs a fault, if the test has allowed any. */
  synchronized TestSearch.Outcome outcome(List<String> notes) throws IOException {
    if (races.hung().isPresent()) {
      return new TestSearch.Outcome(
          false,
          "A thread looped without end within the JDK, and its stack is on standard error. The run had these switches: "
              + races.hung().get());
    }
    String unfinished =
        abandoned.stream()
            .map(each ->
                "\nSeed %s took longer than the budget and has no verdict; a thread may spin. To run it to its end: %s"
                    .formatted(each.seed(), each.command(request)))
            .collect(Collectors.joining());
    if (!abandoned.isEmpty()) {
      return new TestSearch.Outcome(
          false,
          "Not every run came to its end: -Dordeal.budget gives each more time."
              + unfinished
              + (runs == 1 ? "\n" + folder.logsInWords() : ""));
    }
    if (tally.seeds() == 0) {
      throw skipped.get(0);
    }
    if (tally.lacksFaults() && tally.excused() > 0) {
      return new TestSearch.Outcome(
          false,
          "No run with a fault reached the end of the test, and an excused error ended %s: allow more seeds or other faults, or let the code retry."
              .formatted(tally.excused()));
    }
    if (tally.lacksFaults() && tally.idle() > 0) {
      return new TestSearch.Outcome(
          false,
          "No fault reached anything in %s seeds: %s. Allow pause, reset or vanish, which hit the test's own connections."
              .formatted(tally.seeds(), Tally.WHY_IDLE));
    }
    if (tally.lacksFaults()) {
      return new TestSearch.Outcome(
          false,
          "No fault was injected in "
              + tally.seeds()
              + (skipped.isEmpty() ? " seeds" : " seeds whose assumptions held")
              + ", so none was tested: allow more seeds, or let the test do more between faults() and heal().");
    }
    races.sumUp(tally);
    notes.forEach(tally::note);
    if (runs < request.seeds()) {
      tally.note(
          "The budget of %s ended the search before its %s seeds; -Dordeal.budget gives it more time."
              .formatted(TimeText.of(request.budget().toNanos()), request.seeds()));
    }
    if (!skipped.isEmpty()) {
      tally.note(
          "Seeds that a false assumption ended, and that do not count: " + skipped.size() + ".");
    }
    return new TestSearch.Outcome(
        true, tally.words(request.firstSeed()) + "\n" + folder.logsInWords());
  }
}
