package dev.ordeal.harness.target;

import java.util.Objects;

/**
 * A message between simulated nodes, in words.
 *
 * @param label a few words for a diagram
 * @param details everything that the message says
 * @param weight when the diagram shows it
 */
public record MessageText(String label, String details, Weight weight) {

  /** How much a message tells about an object. */
  public enum Weight {
    /** It carries the object's state, or decides who may change it. */
    ESSENTIAL,
    /** It is part of every request; shown only while an operation of the diagram runs. */
    ROUTINE,
    /** It is about other objects, and never shown. */
    OTHER
  }

  /** Rejects missing parts. */
  public MessageText {
    Objects.requireNonNull(label, "label");
    Objects.requireNonNull(details, "details");
    Objects.requireNonNull(weight, "weight");
  }
}
