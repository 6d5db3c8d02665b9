package dev.ordeal.environments.local.link;

import java.util.Objects;

/**
 * One direction between two ends.
 *
 * @param from the sender
 * @param to the receiver
 */
public record Direction(String from, String to) {

  /** Rejects missing ends. */
  public Direction {
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(to, "to");
  }

  /** Returns the opposite direction. */
  public Direction opposite() {
    return new Direction(to, from);
  }
}
