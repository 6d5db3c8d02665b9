package dev.ordeal.search.explorer;

import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.walk.WalkText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies a trial of an exploration by the seed that its parameters are drawn from and the
 * mutations applied to them since. Written {@code 4711} or {@code 4711.3.1}. The same sources
 * always derive the same trial from it. A walk is written {@code w4711}, one that also switches
 * threads {@code r4711}, a short one {@code s4711}, a long one {@code l4711}, one of elections
 * {@code e4711}, and the probe of a search {@code p4711}. Trial 3 of a recovery table is {@code
 * c4711.3}. The mutation of a walk keeps its cluster and faults, and changes its steps and aims.
 *
 * @param seed the seed of the original parameters
 * @param changes the number of each mutation, in order
 */
public record SeedPath(long seed, List<Integer> changes, Kind kind) {
  private static final Pattern FORM =
      Pattern.compile("(?:w|r|s|l|e|c(?=-?\\d+\\.\\d+$)|p(?!.*\\.))?(-?\\d{1,19})(\\.\\d{1,9})*");

  /** How the trial chooses its faults. */
  public enum Kind {
    WALK("w"),
    RACES("r"),
    SHORT("s"),
    LONG("l"),
    ELECTIONS("e"),
    PROBE("p"),
    CELL("c"),
    TIMED("");
    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  /** Copies the list. */
  public SeedPath {
    changes = List.copyOf(changes);
  }

  /** Creates the path of a trial with a random schedule. */
  public SeedPath(long seed, List<Integer> changes) {
    this(seed, changes, false);
  }

  /** Creates the path of a walk, or of a trial with a random schedule. */
  public SeedPath(long seed, List<Integer> changes, boolean walks) {
    this(seed, changes, walks ? Kind.WALK : Kind.TIMED);
  }

  /** Returns whether its trial takes steps. */
  public boolean walks() {
    return kind != Kind.TIMED;
  }

  /** Returns the path of a walk. */
  public static SeedPath ofWalk(long seed) {
    return new SeedPath(seed, List.of(), true);
  }

  /** Returns the path of a seed without mutations. */
  public static SeedPath of(long seed) {
    return new SeedPath(seed, List.of());
  }

  /** Returns whether the text is a seed path. */
  public static boolean isOne(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return false;
    }
    BigInteger seed = new BigInteger(form.group(1));
    return seed.bitLength() < Long.SIZE;
  }

  /**
   * Reads a seed path.
   *
   * @throws IllegalArgumentException if the text is not one
   */
  public static SeedPath parse(String text) {
    if (!isOne(text)) {
      throw new IllegalArgumentException(
          "'%s' is not a seed of an exploration: expected e.g. 4711, 4711.3.1 or w4711"
              .formatted(text));
    }
    Kind kind =
        Stream.of(Kind.values())
            .filter(each -> text.startsWith(each.prefix))
            .findFirst()
            .orElseThrow();
    List<String> parts = Arrays.asList(text.substring(kind.prefix.length()).split("\\.", -1));
    return new SeedPath(
        Long.parseLong(parts.get(0)),
        parts.subList(1, parts.size()).stream().map(Integer::valueOf).toList(),
        kind);
  }

  /** Returns the path with another mutation. */
  SeedPath changed(int number) {
    List<Integer> more = new ArrayList<>(changes);
    more.add(number);
    return new SeedPath(seed, more, kind);
  }

  /** Derives the plan of the trial. */
  TrialPlan plan(ExplorationSpace space) {
    return JdkCheck.hosting(FreshBoots.applyTo(drawn(space), this, space), space, this);
  }

  private TrialPlan drawn(ExplorationSpace space) {
    if (walks() && space.walkFaults().isEmpty() && RecoveryStrategy.trials(space).isEmpty()) {
      throw new IllegalArgumentException(
          "a walk needs one of the faults " + String.join(", ", WalkText.WAYS));
    }
    return switch (kind) {
      case TIMED -> parameters(space).plan(space);
      case WALK, SHORT, LONG, ELECTIONS -> {
        TrialPlan walk = WalkParameters.draw(new SplittableRandom(seed), space).plan(space, kind);
        yield walk.change()
            .seed(walk.seed() + changes.stream().mapToLong(each -> each).sum())
            .plan();
      }
      case RACES -> {
        TrialPlan walk = new SeedPath(~seed, changes, Kind.WALK).drawn(space);
        yield walk.with(
            walk.environment()
                .with(new Races(Races.Looking.ON, List.of()).settings())
                .with(space.world()));
      }
      case PROBE -> SystemProbe.plan(space, seed);
      case CELL -> RecoveryStrategy.plan(space, this);
    };
  }

  /** Derives the parameters of the trial. */
  TrialParameters parameters(ExplorationSpace space) {
    TrialParameters parameters = TrialParameters.draw(new SplittableRandom(seed), space);
    long mixed = seed;
    for (int change : changes) {
      mixed = mixed * 0x9E37_79B9_7F4A_7C15L + change;
      parameters = parameters.changed(new SplittableRandom(mixed), space);
    }
    return parameters;
  }

  @Override
  public String toString() {
    return changes.stream()
        .map(each -> "." + each)
        .collect(Collectors.joining("", kind.prefix + seed, ""));
  }
}
