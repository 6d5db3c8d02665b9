package dev.ordeal.environments.simulated;

import dev.ordeal.environments.Trace;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * Computes a hash over all events of a simulated trial, including their order and times.
 *
 * <p>It uses only functions that give the same result on every JDK: arithmetic on longs, {@code
 * String.hashCode} (specified by the Java API) and CRC32C.
 */
final class TraceHash {
  private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;
  private static final int ROTATION = 29;

  private final CRC32C crc = new CRC32C();
  private long hash;
  private long events;

  /** Adds an event. */
  void note(long now, String what, String where, long detail) {
    fold(now);
    fold(what.hashCode());
    fold(where.hashCode());
    fold(detail);
    events++;
  }

  /** Adds an event with data. */
  void note(long now, String what, String where, byte[] bytes) {
    crc.reset();
    crc.update(bytes);
    note(now, what, where, crc.getValue() << Byte.SIZE ^ bytes.length);
  }

  /** Returns the number of events so far. */
  long events() {
    return events;
  }

  /** Returns the trace of all events so far. */
  Trace trace() {
    return new Trace(String.format(Locale.ROOT, "%016x", hash), events);
  }

  private void fold(long value) {
    hash = Long.rotateLeft((hash ^ value) * MULTIPLIER, ROTATION) + value;
  }
}
