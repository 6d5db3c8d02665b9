package dev.ordeal.recovery;

import dev.ordeal.runner.cells.TrafficMode;
import java.util.Optional;

/**
 * The traffic that a copy of the stack has begun.
 *
 * @param fallback what to try if the tests then fail without a fault; empty if no request was sent
 */
public record TrafficNote(boolean hasRequests, Optional<TrafficMode> fallback, String words) {
  /** Returns the note of a stack whose tests take the place of repeated requests. */
  public static TrafficNote ofTests(String why) {
    return new TrafficNote(
        false, Optional.empty(), "the tests themselves run during each fault, since " + why);
  }
}
