package dev.ordeal.runner.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A walk as the nemesis of the command line: {@code walk}, or {@code walk:12,power,delay} for at
 * most twelve rounds with these faults.
 *
 * @param roundsMax it ends after so many rounds, if the time limit does not come first
 * @param faults the faults that it may use
 * @param load how many writes the nodes that are out miss in one of its rounds
 * @param cell its number among the {@code RecoveryTrials}, if it is one of them
 */
public record WalkText(int roundsMax, List<String> faults, Kind kind, int load, OptionalInt cell) {
  /** How it chooses its steps. */
  public enum Kind {
    ROUNDS,
    PROBE,
    TIMED,
    LONG,
    ELECTIONS
  }

  /** The word on the command line. */
  public static final String WALK = "walk";

  /** The word for the walk with which a search gets to know its system. */
  public static final String PROBE = "walk:probe";

  /** The word for a {@link TimedWalk}. */
  public static final String TIMED = "walk:timed";

  /** The word for a walk in two {@link Halves}. */
  private static final String LONG = "walk:long";

  /** The {@link Walk.Position#cost} of a long walk whose cluster starts for free. */
  public static final long COST_OF_LONG = 1_200_000;

  /**
   * The word for a walk whose rounds all change the leader, most of them as a {@link Succession}.
   */
  private static final String ELECTIONS = "walk:elections";

  /**
   * The rounds of such a walk. They are few because each restarts several nodes, and a search runs
   * a failed walk many times.
   */
  public static final int ROUNDS_OF_ELECTIONS = 4;

  /** Its clients at each node in a search. Each write that a leader cannot commit blocks one. */
  public static final int CLIENTS_OF_ELECTIONS = 8;

  /** The faults that take a node out. */
  public static final List<String> WAYS = List.of("kill", "power", "partition", "pause");

  /** The faults for which a walk has steps of its own. */
  public static final List<String> FAULTS =
      List.of("kill", "power", "partition", "pause", "disk:slow", "delay", "disk:full", "disk:eio");

  /** The fault that kills a node while it starts. Of all walks, only a table's cell has it. */
  public static final String RESTARTS = "restarts";

  /** A walk chooses the victims of these families itself, or would lose track of their nodes. */
  private static final List<String> NOT_INJECTED =
      List.of(
          "kill",
          "power",
          "partition",
          "pause",
          "delay",
          "disk",
          "restarts",
          "leave",
          "program",
          "all",
          "none");

  private static final List<String> PARTIAL =
      List.of("partition:bridge", "partition:mute", "partition:ring", "delay:link", "pause:thread");

  /** Enough writes for several snapshots, where settings make them frequent. */
  public static final int SMALL_LOAD = 100;

  static final String WRITES = "[1-9]\\d{0,5}";
  private static final String CELL = "cell:";
  private static final String LOAD = "load:";

  private static final List<String> USUAL = List.of("kill", "partition");

  /** Creates a walk that is not part of a recovery table. */
  public WalkText(int roundsMax, List<String> faults, Kind kind, int load) {
    this(roundsMax, faults, kind, load, OptionalInt.empty());
  }

  /** Creates a walk that draws its rounds. */
  public WalkText(int roundsMax, List<String> faults) {
    this(roundsMax, faults, Kind.ROUNDS, 0);
  }

  /** Returns a walk that only its steps or the time limit end. */
  public static WalkText endless(Kind kind, List<String> faults) {
    return new WalkText(Integer.MAX_VALUE, faults, kind, 0);
  }

  /** Returns the walk as the value of {@code --nemesis}. */
  public String words() {
    String word =
        switch (kind) {
          case ROUNDS -> roundsMax == Integer.MAX_VALUE ? WALK : WALK + ":" + roundsMax;
          case PROBE -> PROBE;
          case TIMED -> TIMED;
          case LONG -> LONG;
          case ELECTIONS -> ELECTIONS;
        };
    String all = faults.isEmpty() ? word : word + "," + String.join(",", faults);
    if (cell.isPresent()) {
      return all + "," + CELL + cell.getAsInt();
    }
    return load == 0 ? all : all + "," + LOAD + load;
  }

  /** Returns its ways to take nodes out of a cluster of this size. */
  public List<WalkStep.Way> ways(int nodes) {
    boolean cutsNothing = nodes == 1 && faults.contains(WalkStep.Way.KILL.fault);
    return Stream.of(WalkStep.Way.values())
        .filter(way -> faults.contains(way.fault) && !(way == WalkStep.Way.CUT && cutsNothing))
        .toList();
  }

  /**
   * Parses the value of {@code --nemesis}; empty if it does not name a walk.
   *
   * @throws IllegalArgumentException with one line, if it names what a walk cannot do
   */
  public static Optional<WalkText> parse(String text) {
    List<String> faults = new ArrayList<>();
    Optional<String> walk = Optional.empty();
    int load = 0;
    OptionalInt cell = OptionalInt.empty();
    for (String each : text.split(",", -1)) {
      String word = each.strip();
      if (word.equals(WALK) || word.startsWith(WALK + ":") || word.startsWith(WALK + "@")) {
        walk = Optional.of(word);
      } else if (word.matches(LOAD + WRITES)) {
        load = Integer.parseInt(word.substring(LOAD.length()));
      } else if (word.matches(CELL + "\\d{1,9}")) {
        cell = OptionalInt.of(Integer.parseInt(word.substring(CELL.length())));
      } else {
        faults.add(word);
      }
    }
    if (walk.isEmpty()) {
      return Optional.empty();
    }
    for (String fault : faults) {
      if (!FAULTS.contains(fault)
          && !isInjected(fault)
          && !(cell.isPresent() && fault.equals(RESTARTS))) {
        throw new IllegalArgumentException(
            "a walk cannot use '%s'; it can use %s, and faults such as clock and loss"
                .formatted(fault, String.join(", ", FAULTS)));
      }
    }
    if (faults.stream().noneMatch(WAYS::contains) && (cell.isEmpty() || faults.isEmpty())) {
      faults.addAll(0, USUAL);
    }
    Kind kind =
        switch (walk.get()) {
          case PROBE -> Kind.PROBE;
          case TIMED -> Kind.TIMED;
          case LONG -> Kind.LONG;
          case ELECTIONS -> Kind.ELECTIONS;
          default -> Kind.ROUNDS;
        };
    return Optional.of(new WalkText(rounds(walk.get()), faults, kind, load, cell));
  }

  /** Returns whether a fault is a variant that weakens nodes or links, but takes no node out. */
  public static boolean isPartial(String fault) {
    return PARTIAL.contains(fault) || (fault.startsWith("disk:") && !FAULTS.contains(fault));
  }

  /** Returns whether a walk can inject a fault as the nemesis chooses it. */
  public static boolean isInjected(String fault) {
    return isPartial(fault) || !NOT_INJECTED.contains(fault.split("[:@]", -1)[0]);
  }

  private static int rounds(String word) {
    if (word.equals(ELECTIONS)) {
      return ROUNDS_OF_ELECTIONS;
    }
    if (List.of(WALK, PROBE, TIMED, LONG).contains(word)) {
      return Integer.MAX_VALUE;
    }
    if (!word.matches(WALK + ":[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(
          "expected 'walk', or a number of rounds as in 'walk:12', found '" + word + "'");
    }
    return Integer.parseInt(word.substring(WALK.length() + 1));
  }
}
