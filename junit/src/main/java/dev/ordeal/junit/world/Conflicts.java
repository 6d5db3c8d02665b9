package dev.ordeal.junit.world;

import dev.ordeal.simulator.race.Conflict;
import dev.ordeal.simulator.race.Place;
import dev.ordeal.simulator.race.Switch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The conflicts that the runs of a test have had, in its project or in its libraries. A run that
 * repeats an earlier one is the same until its new switch, so that lands where the conflict was.
 */
final class Conflicts {
  private static final int SIGHTINGS = 8;

  /** The steps within a JDK object that are tried in turn; later ones are drawn. */
  private static final int FIRST_STEPS = 10;

  private static final int DRAWN_STEPS = 40;
  private static final int SCATTERED = 12;
  private static final int SCATTERED_PASSES = 4;
  private static final Comparator<Sighting> BY_SWITCHES =
      Comparator.comparingInt(each -> each.run.switches().size());

  private record Sighting(TestRecipe run, Conflict conflict) {}

  /** A place, and the places at which other threads came after it. */
  private static final class Aim {
    private final Map<Place, List<Sighting>> later = new LinkedHashMap<>();
    private int tries;

    /** How often no other thread came, as if the program orders the two. */
    private int misses;

    private boolean hasSteps;
    private boolean hasTwoThreads;

    double cost() {
      return (hasSteps ? tries / 3.0 : tries) + misses + (hasTwoThreads ? 0 : 0.9);
    }
  }

  private final Map<Place, Aim> aims = new LinkedHashMap<>();
  private final Set<Place> banned = new HashSet<>();
  private final SplittableRandom random;
  private final long longestNanos;

  Conflicts(SplittableRandom random, long longestNanos) {
    this.random = random;
    this.longestNanos = longestNanos;
  }

  void add(TestRecipe run, Conflict conflict) {
    // A test that sleeps and then looks expects the work to be done.
    long reach = conflict.awaited() ? Switch.BRIEF_NANOS : longestNanos;
    if (conflict.gapNanos() >= reach || banned.contains(conflict.earlier())) {
      return;
    }
    Aim aim = aims.computeIfAbsent(conflict.earlier(), any -> new Aim());
    aim.hasSteps |= conflict.hasSteps();
    aim.hasTwoThreads |= !conflict.sameThread();
    List<Sighting> known = aim.later.computeIfAbsent(conflict.later(), any -> new ArrayList<>());
    known.add(new Sighting(run, conflict));
    if (known.size() > SIGHTINGS) {
      known.remove(Collections.max(List.of(any(known), any(known)), BY_SWITCHES));
    }
  }

  void missed(Place place) {
    Optional.ofNullable(aims.get(place)).ifPresent(aim -> aim.misses++);
  }

  void ban(Place place) {
    banned.add(place);
    aims.remove(place);
  }

  int places() {
    return aims.size();
  }

  long untried() {
    return aims.values().stream().filter(aim -> aim.tries == 0).count();
  }

  /** Returns an earlier run with one more switch, at the place that has been tried least. */
  TestRecipe reversingOne() {
    Aim aim = Collections.min(aims.values(), Comparator.comparingDouble(Aim::cost));
    int turn = aim.tries++;
    List<Sighting> known =
        List.copyOf(aim.later.values())
            .get(turn < aim.later.size() ? turn : random.nextInt(aim.later.size()));
    Sighting seen =
        turn <= (aim.hasSteps ? FIRST_STEPS : 0) ? Collections.min(known, BY_SWITCHES) : any(known);
    Conflict conflict = seen.conflict;
    OptionalInt step =
        !conflict.hasSteps() || turn == 0 || (turn > FIRST_STEPS && random.nextInt(3) == 0)
            ? OptionalInt.empty()
            : OptionalInt.of(
                turn <= FIRST_STEPS
                    ? turn
                    : 1 + random.nextInt(random.nextBoolean() ? FIRST_STEPS : DRAWN_STEPS));
    long pass =
        turn > 1 && random.nextInt(4) == 0 ? 1 + random.nextLong(conflict.pass()) : conflict.pass();
    boolean isNear = 2 * conflict.gapNanos() < Switch.BRIEF_NANOS;
    long nanos =
        isNear
            ? Switch.BRIEF_NANOS
            : Math.min(
                longestNanos,
                (conflict.gapNanos() * 5 / 4 / Switch.BRIEF_NANOS + 4) * Switch.BRIEF_NANOS);
    // Without an end of its own, the thread lets all others pass.
    Optional<Place> until =
        isNear && turn % 2 == 0 ? Optional.empty() : Optional.of(conflict.later());
    return seen.run.plus(List.of(new Switch(conflict.earlier(), step, pass, pass, nanos, until)));
  }

  /** Returns brief switches at many places, for the bugs that need several. */
  List<Switch> scattered() {
    List<Aim> all = List.copyOf(aims.values());
    List<Switch> lines = new ArrayList<>();
    for (int left = 1 + random.nextInt(Math.min(SCATTERED + all.size() / 2, 3 * all.size()));
        left > 0;
        left--) {
      Conflict conflict = any(any(List.copyOf(any(all).later.values()))).conflict;
      long pass = random.nextBoolean() ? conflict.pass() : 1 + random.nextInt(SCATTERED_PASSES);
      long nanos = Switch.BRIEF_NANOS / 500 * (1 + random.nextInt(100));
      lines.add(
          new Switch(conflict.earlier(), OptionalInt.empty(), pass, pass, nanos, Optional.empty()));
    }
    return lines;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
