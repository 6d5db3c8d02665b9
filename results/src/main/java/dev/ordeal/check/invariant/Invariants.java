package dev.ordeal.check.invariant;

import dev.ordeal.check.Checker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Finds a checker of an invariant by the name that the command line gives. */
public final class Invariants {
  private static final List<Invariant<?>> ALL =
      List.of(
          new Bank(),
          new CounterBounds(),
          new Echoes(),
          new FinalSums(),
          new LastWriteWins(),
          new LockHolders(),
          new Logs(),
          new MonotonicReads(),
          new RegularReads(/* allowsStale= */ false),
          new Sessions(),
          new SetFull(),
          new Stats(),
          new TotalQueue(),
          new UniqueIds(),
          new Watches(),
          new RegularReads(/* allowsStale= */ true));

  private Invariants() {}

  /** Returns the names of the built-in checkers, then of those that jars add. */
  public static List<String> names() {
    List<String> names = new ArrayList<>();
    ALL.forEach(invariant -> names.add(invariant.name()));
    ServiceLoader.load(Checker.class).forEach(checker -> names.add(checker.name()));
    return names;
  }

  /** Returns what the checker of that name asks, in a few words. */
  public static String words(String name) {
    return builtIn(name).map(Invariant::asks).orElseGet(() -> named(name).description());
  }

  /**
   * Returns the checker of that name.
   *
   * @throws IllegalArgumentException if it is unknown; the message lists the others
   */
  public static Checker named(String name) {
    Optional<Invariant<?>> invariant = builtIn(name);
    if (invariant.isPresent()) {
      return new InvariantChecker<>(invariant.get());
    }
    for (Checker added : ServiceLoader.load(Checker.class)) {
      if (added.name().equals(name)) {
        return added;
      }
    }
    throw new IllegalArgumentException(
        "unknown checker '%s' (available: linearizability, %s)"
            .formatted(name, String.join(", ", names())));
  }

  private static Optional<Invariant<?>> builtIn(String name) {
    return ALL.stream().filter(invariant -> invariant.name().equals(name)).findFirst();
  }
}
