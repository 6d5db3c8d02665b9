package dev.ordeal.junit.world;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.simulator.race.Conflict;
import dev.ordeal.simulator.race.Place;
import dev.ordeal.simulator.race.RaceReport;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.simulator.race.WatchedClasses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Chooses the runs of a test that switch threads. The project's own code comes first. Libraries
 * wait for a while, since watching them means loading all classes again.
 */
final class RaceRuns {
  /** A test with faults gives one run in so many to switches; one without keeps one in so many. */
  private static final int SHARE = 5;

  private static final int TURNS_BEFORE_LIBRARIES = 12;
  private static final int DRAWS_MAX = 8;

  /** A run to repeat, with more switches. */
  record Run(TestRecipe recipe, Races.Looking looking) {}

  private final boolean isOn;
  private final boolean inLibraries;
  private final long longestNanos;
  private final WatchedClasses project;
  private final SplittableRandom random;
  private final Conflicts own;
  private final Conflicts ofLibraries;
  private final List<TestRecipe> passed = new ArrayList<>();
  private final Set<Place> stopped = new HashSet<>();
  private final Set<TestRecipe> tried = new HashSet<>();
  private int asked;
  private int turns;
  private int lastLook;
  private int switched;
  private int dropped;
  private volatile Optional<List<Switch>> hung = Optional.empty();

  RaceRuns(TestSearch.Request request) {
    this.isOn = !request.hold().isZero();
    this.longestNanos = request.hold().toNanos();
    this.inLibraries = request.inLibraries();
    this.project = Races.ofProject(request.test().organisation());
    this.random = new SplittableRandom(request.firstSeed());
    this.own = new Conflicts(random, longestNanos);
    this.ofLibraries = new Conflicts(random, longestNanos);
  }

  /** Returns how all other runs look for conflicts. */
  Races.Looking usualLooking() {
    return isOn ? Races.Looking.PROJECT : Races.Looking.OFF;
  }

  /** Returns the next run, unless that is one for faults or for a new seed. */
  synchronized Optional<Run> next(boolean hasFaults) {
    if (!isOn || passed.isEmpty() || (++asked % SHARE == 0) != hasFaults) {
      return Optional.empty();
    }
    turns++;
    boolean hasNew =
        own.untried() > 0 && (!inLibraries || turns < TURNS_BEFORE_LIBRARIES || turns % 2 == 0);
    if (inLibraries && !hasNew && turns - lastLook >= TURNS_BEFORE_LIBRARIES) {
      lastLook = turns;
      return Optional.of(
          new Run(passed.get(random.nextInt(passed.size())), Races.Looking.LIBRARIES));
    }
    int weight = Math.min(ofLibraries.places(), 2 * TURNS_BEFORE_LIBRARIES);
    if (!hasNew && weight > 0 && random.nextInt(weight + 3 * own.places()) < weight) {
      return untried(ofLibraries, random.nextInt(3) == 0, Races.Looking.LIBRARIES);
    }
    return own.places() == 0
        ? Optional.empty()
        : untried(own, !hasNew && random.nextBoolean(), Races.Looking.PROJECT);
  }

  private Optional<Run> untried(Conflicts from, boolean scatters, Races.Looking looking) {
    for (int i = 0; i < DRAWS_MAX; i++) {
      TestRecipe recipe = draw(from, scatters);
      if (tried.add(recipe)) {
        return Optional.of(new Run(recipe, looking));
      }
    }
    return Optional.empty();
  }

  private TestRecipe draw(Conflicts from, boolean scatters) {
    if (!scatters) {
      return from.reversingOne();
    }
    return (from.untried() == 0 && random.nextBoolean()
            ? from.reversingOne()
            : passed.get(random.nextInt(passed.size())))
        .plus(from.scattered());
  }

  /**
   * Runs a plan with switches. If a switch makes it fail without a race, the run without that
   * switch takes its place.
   */
  SimulatedTrial run(TrialPlan plan, RunOutcome.Runner runner) throws TrialException {
    Races races = Races.of(plan.environment().settings());
    SimulatedTrial run = runner.run(plan);
    List<Switch> rest = new ArrayList<>(races.switches());
    if (!rest.isEmpty() && isStuck(run)) {
      drop(rest.get(rest.size() - 1).at());
      rest.clear();
    } else if (!rest.isEmpty() && run.trace().events() == 0) {
      // The run is lost with its worker, and each repetition would take another minute.
      hung = Optional.of(List.copyOf(rest));
      rest.clear();
    } else if (run.verdict().status() == Verdict.Status.INVALID) {
      // A thread that nobody overtook was only slow, and the failure is a time-out.
      rest.removeAll(missed(run).filter(line -> line.nanos() > Switch.BRIEF_NANOS).toList());
    }
    return rest.equals(races.switches())
        ? run
        : run(
            plan.with(plan.environment().with(new Races(races.looking(), rest).settings())),
            runner);
  }

  private static boolean isStuck(SimulatedTrial run) {
    return run.course().typedDoubts().stream()
        .anyMatch(each -> each.kind() == Doubt.Kind.SWITCH_STUCK);
  }

  private synchronized void drop(Place place) {
    dropped++;
    own.ban(place);
    ofLibraries.ban(place);
  }

  private static Stream<Switch> missed(SimulatedTrial run) {
    return run.course().races().switches().stream()
        .filter(each -> !each.overtaken())
        .map(each -> Switch.parse(each.line()))
        .filter(line -> line.until().isPresent());
  }

  /** Returns the switches after which a thread never gave way, as in a corrupted map. */
  Optional<List<Switch>> hung() {
    return hung;
  }

  /** Returns a saved failure without the switches that are no longer allowed. */
  TestRecipe allowed(TestRecipe saved) {
    return new TestRecipe(
        saved.seed(),
        saved.varied(),
        saved.faults(),
        saved.switches().stream().filter(line -> line.nanos() <= longestNanos).toList(),
        saved.keptDisks(),
        saved.imageJava());
  }

  /** Hears of a run that passed. */
  synchronized void learn(TestRecipe done, SimulatedTrial run) {
    if (done.switches().isEmpty()) {
      passed.add(done);
    } else {
      switched++;
      done.switches().forEach(line -> stopped.add(line.at()));
    }
    List<Switch> missed = missed(run).toList();
    missed.forEach(line -> (isOwn(line.at()) ? own : ofLibraries).missed(line.at()));
    // Stops add up, and together they must keep to the limit too.
    long left = longestNanos - done.switches().stream().mapToLong(Switch::nanos).sum();
    for (Conflict each : run.course().races().conflicts()) {
      if (missed.isEmpty() && each.gapNanos() < left) {
        (isOwn(each.earlier()) && isOwn(each.later()) ? own : ofLibraries).add(done, each);
      }
    }
  }

  private boolean isOwn(Place place) {
    return project.isOwn(place.className());
  }

  synchronized void sumUp(Tally tally) {
    long left = own.untried() + ofLibraries.untried();
    if (switched + left > 0) {
      tally.note(
          "%s repeated a seed and switched threads, at %s%s.%s"
              .formatted(
                  Phrases.count(switched, "run"),
                  Phrases.count(stopped.size(), "place"),
                  lastLook == 0 ? " and in no library" : "",
                  left == 0 ? "" : " More seeds would try " + left + " more."));
    }
    if (dropped > 0) {
      tally.warn(
          "%s could not be simulated with switches, and ran without: a class initialiser waited for a stopped thread."
              .formatted(Phrases.count(dropped, "run")));
    }
  }

  /** Returns the lines of a failure that tell of its switches. */
  static List<String> inWords(RaceReport races) {
    List<String> lines = new ArrayList<>();
    races.switches().forEach(each -> lines.add("Switch: " + each.words() + "."));
    if (races.lines().stream().anyMatch(line -> line.nanos() >= Switch.NOTICEABLE_NANOS)) {
      lines.add(
          "Note: A busy machine can stop a thread for so long. If only a time-out or a sleep was too short for that, lengthen it or lower -Dordeal.hold.");
    }
    return lines;
  }
}
