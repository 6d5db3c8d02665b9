package dev.ordeal.environments;

import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.List;

/**
 * How long some fsyncs of a node took, which shows whether its disk is slow.
 *
 * @param millis their durations in milliseconds, sorted
 */
public record FsyncTimes(List<Long> millis) {
  /** How often a node can write to a slow disk. Most fsyncs need one write or two. */
  public static final int SLOW_WRITES_PER_SECOND = 4;

  /** From here on an fsync is slow. */
  private static final long SLOW_MILLIS = 100;

  /** Reads the durations that {@code disks.pl} has printed, one in a line. */
  public static FsyncTimes of(List<String> lines) {
    return new FsyncTimes(lines.stream().map(Long::valueOf).sorted().toList());
  }

  /** Returns whether the disk became slow. */
  public Effect slow() {
    long median = millis.get(millis.size() / 2);
    return new Effect(median >= SLOW_MILLIS ? Status.INSTALLED : Status.REFUSED, words());
  }

  /** Returns whether the disk is as fast as before. */
  public Effect fast() {
    return new Effect(millis.get(0) < SLOW_MILLIS ? Status.INSTALLED : Status.PARTLY, words());
  }

  private String words() {
    return "fsyncs took %d to %d ms".formatted(millis.get(0), millis.get(millis.size() - 1));
  }
}
