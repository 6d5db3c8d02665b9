package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.walk.WalkText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Identifies a trial of an exploration by the seed that its parameters are drawn from and the
 * mutations applied to them since. Written {@code 4711} or {@code 4711.3.1}. The same sources
 * always derive the same trial from it. A walk has no mutations, and is written {@code w4711}.
 *
 * @param seed the seed of the original parameters
 * @param changes the number of each mutation, in order
 * @param walks whether it is a walk
 */
public record SeedPath(long seed, List<Integer> changes, boolean walks) {
  private static final Pattern FORM = Pattern.compile("(?:w(?!.*\\.))?(-?\\d{1,19})(\\.\\d{1,9})*");

  /** Copies the list. */
  public SeedPath {
    changes = List.copyOf(changes);
  }

  /** Creates the path of a trial with a random schedule. */
  public SeedPath(long seed, List<Integer> changes) {
    this(seed, changes, false);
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
    if (text.startsWith("w")) {
      return ofWalk(Long.parseLong(text.substring(1)));
    }
    List<String> parts = Arrays.asList(text.split("\\.", -1));
    return new SeedPath(
        Long.parseLong(parts.get(0)),
        parts.subList(1, parts.size()).stream().map(Integer::valueOf).toList());
  }

  /** Returns the path with another mutation. */
  SeedPath changed(int number) {
    List<Integer> more = new ArrayList<>(changes);
    more.add(number);
    return new SeedPath(seed, more);
  }

  /** Derives the plan of the trial. */
  TrialPlan plan(ExplorationSpace space) {
    if (walks && space.walkFaults().isEmpty()) {
      throw new IllegalArgumentException(
          "a walk needs one of the faults " + String.join(", ", WalkText.WAYS));
    }
    return walks ? WalkParameters.plan(space, seed) : parameters(space).plan(space);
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
        .collect(Collectors.joining("", (walks ? "w" : "") + seed, ""));
  }
}
