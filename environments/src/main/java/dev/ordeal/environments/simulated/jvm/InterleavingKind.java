package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.simulator.thread.Interleaving;
import java.util.Locale;

/** How the threads of simulated Java programs take turns. */
public enum InterleavingKind {
  /** Each thread that can run is next with the same probability. */
  RANDOM,
  /** The thread with the highest priority is next; priorities change at a few random points. */
  PRIORITIES;

  /**
   * Returns the kind with this name, which is in lower case.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static InterleavingKind named(Object name) {
    for (InterleavingKind kind : values()) {
      if (kind.toString().equals(name)) {
        return kind;
      }
    }
    throw new IllegalArgumentException(
        "unknown interleaving '%s'; available: random, priorities".formatted(name));
  }

  Interleaving draw(long seed) {
    return this == RANDOM ? Interleaving.random(seed) : Interleaving.priorities(seed);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
