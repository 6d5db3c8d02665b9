package dev.ordeal.environments;

import java.util.Objects;

/**
 * A fingerprint of a simulated trial; the same seed and build always give the same one.
 *
 * @param hash 16 hexadecimal digits that cover every event and its time
 * @param events the number of events
 */
public record Trace(String hash, long events) {

  /** Rejects a missing hash. */
  public Trace {
    Objects.requireNonNull(hash, "hash");
  }
}
