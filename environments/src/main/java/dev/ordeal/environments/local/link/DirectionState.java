package dev.ordeal.environments.local.link;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * The state of one direction between two ends: whether it is cut, its quality, and its traffic over
 * all connections. Written only in the loop's thread; read by any thread.
 */
final class DirectionState {
  private static final int MILLION = 1_000_000;
  private static final int OTHER_BYTES = 255;

  private final SplittableRandom random;
  private volatile boolean cut;
  private volatile LinkQuality quality = LinkQuality.PERFECT;
  private volatile long offered;
  private volatile long delivered;
  private volatile long discarded;
  private volatile long chunks;
  private volatile long corrupted;

  DirectionState(SplittableRandom random) {
    this.random = random;
  }

  boolean isCut() {
    return cut;
  }

  void setCut(boolean cut) {
    this.cut = cut;
  }

  void setQuality(LinkQuality quality) {
    this.quality = quality;
  }

  /** Draws the arrival time of data that is sent now. */
  long due(long nowNanos) {
    LinkQuality now = quality;
    return nowNanos
        + now.delayNanos()
        + (now.jitterNanos() == 0 ? 0 : random.nextLong(now.jitterNanos() + 1));
  }

  /** Counts a chunk that was sent, and randomly corrupts one of its bytes. */
  // A single thread writes, so increments need not be atomic.
  @SuppressWarnings("NonAtomicVolatileUpdate")
  void take(ByteBuffer buffer, int from, int length) {
    offered += length;
    chunks++;
    int share = quality.corruptedPerMillion();
    if (share > 0 && random.nextInt(MILLION) < share) {
      int at = from + random.nextInt(length);
      buffer.put(at, (byte) (buffer.get(at) ^ (1 + random.nextInt(OTHER_BYTES))));
      corrupted++;
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate")
  void countDelivered(long bytes) {
    delivered += bytes;
  }

  /** Counts bytes that will never arrive because their connection was reset. */
  @SuppressWarnings("NonAtomicVolatileUpdate")
  void countDiscarded(long bytes) {
    discarded += bytes;
  }

  Traffic traffic() {
    long arrived = delivered;
    long lost = discarded;
    long damaged = corrupted;
    long all = chunks;
    long taken = offered;
    return new Traffic(taken, arrived, Math.max(0, taken - arrived - lost), all, damaged);
  }
}
