package dev.ordeal.environments;

import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The time of day that the programs of one real node read. {@code clock.c} is preloaded into them
 * and shifts it, and {@code clock.pl} tells it how far.
 *
 * @param script runs {@code clock.pl} where the node's clock is
 */
public record NodeClock(String node, Script script) {
  /** The file name of the library, next to the files of the nodes' clocks. */
  public static final String LIBRARY = "clock.so";

  private static final int PATIENCE_SECONDS = 3;
  private static final long MILLION = 1_000_000;

  /** Runs {@code clock.pl}. */
  @FunctionalInterface
  public interface Script {
    /** Returns the lines that it has printed; throws a runtime exception if it fails. */
    List<String> run(List<String> arguments);
  }

  /** Returns the arguments with which the script creates the clocks of these nodes. */
  public static List<String> creation(List<String> nodes) {
    List<String> arguments = new ArrayList<>(List.of("create"));
    arguments.addAll(nodes);
    return arguments;
  }

  /** Returns the environment variables with which programs read a node's clock. */
  public static Map<String, String> variables(String directory, String node) {
    return Map.of("LD_PRELOAD", directory + "/" + LIBRARY, "ORDEAL_CLOCK", directory + "/" + node);
  }

  /**
   * Sets by how much the time of day is ahead, and waits until a program has read it.
   *
   * @param nanos negative if the time is behind, and 0 to set it right
   * @param runs whether the node runs and is not paused
   */
  public Effect set(long nanos, boolean runs) {
    String patience = Integer.toString(runs ? PATIENCE_SECONDS : 0);
    List<String> printed = script.run(List.of("set", node, Long.toString(nanos), patience));
    String readers = names("old ", printed);
    if (!readers.isEmpty()) {
      return new Effect(Status.INSTALLED, readers + " read " + words(nanos));
    }
    if (!runs) {
      return new Effect(
          nanos == 0 ? Status.INSTALLED : Status.UNOBSERVED,
          "does not run now, and will read " + words(nanos));
    }
    String started = names("new ", printed);
    if (!started.isEmpty()) {
      return new Effect(
          Status.UNOBSERVED,
          "only %s read %s, after starting in the meantime".formatted(started, words(nanos)));
    }
    return new Effect(
        Status.REFUSED,
        "no program has asked libc for the time within %d s, and those in Go never do"
            .formatted(PATIENCE_SECONDS));
  }

  private static String names(String kind, List<String> printed) {
    return printed.stream()
        .filter(line -> line.startsWith(kind))
        .map(line -> line.substring(kind.length()))
        .collect(Collectors.joining(" and "));
  }

  private static String words(long nanos) {
    return nanos == 0
        ? "the right time of day"
        : "a time of day that is %d ms %s"
            .formatted(Math.abs(nanos) / MILLION, nanos > 0 ? "ahead" : "behind");
  }
}
