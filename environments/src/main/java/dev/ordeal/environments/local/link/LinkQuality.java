package dev.ordeal.environments.local.link;

/**
 * Describes how slow and how unreliable one direction of a link is.
 *
 * @param delayNanos the minimum delay
 * @param jitterNanos the maximum additional delay, drawn for each chunk
 * @param corruptedPerMillion how many of a million chunks arrive with a changed byte
 */
public record LinkQuality(long delayNanos, long jitterNanos, int corruptedPerMillion) {
  /** No delay and no corruption. */
  public static final LinkQuality PERFECT = new LinkQuality(0, 0, 0);

  /** Rejects negative values. */
  public LinkQuality {
    if (delayNanos < 0 || jitterNanos < 0 || corruptedPerMillion < 0) {
      throw new IllegalArgumentException("delays and shares cannot be negative");
    }
  }
}
