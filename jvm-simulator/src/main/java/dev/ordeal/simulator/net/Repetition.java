package dev.ordeal.simulator.net;

/** Notices that one side of a connection polls: it writes the same length again and again. */
final class Repetition {
  private static final int WRITES = 200;
  private static final long CALM_NANOS = 50_000_000;
  private static final long DELAY_NANOS = 10_000_000;

  /** Longer writes of one length are the blocks of a transfer. */
  private static final int MOST_BYTES = 500;

  private long last;
  private int length;
  private long count;

  void wrote(int bytes, long now) {
    count = bytes == length && bytes <= MOST_BYTES && now - last < CALM_NANOS ? count + 1 : 1;
    length = bytes;
    last = now;
  }

  /**
   * Returns until when the packets of the last write are held back; a past time if they are not.
   */
  long heldUntil() {
    return count > WRITES ? last + DELAY_NANOS : 0;
  }
}
