package dev.ordeal.environments;

import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Impairment;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;

/** Judges from probes whether an impairment of links has taken effect, or has ended. */
public final class ImpairmentEvidence {
  /** The travel time of a probe that never arrived. */
  public static final long NEVER = Long.MAX_VALUE;

  /** An impairment has begun if at least this part of the requested share of probes is affected. */
  private static final double BEGUN = 0.5;

  /** It has ended if less than this part of it is. */
  private static final double ENDED = 0.25;

  private static final double MILLION = 1_000_000;

  private ImpairmentEvidence() {}

  /**
   * Counts the probes that were sent over one link in one direction.
   *
   * @param arrived the probes that arrived at least once
   * @param fastestNanos the travel time of the fastest, or {@link #NEVER}
   */
  public record Probes(
      int sent, int arrived, int duplicated, int overtaken, int corrupted, long fastestNanos) {}

  /**
   * Judges the links of one node.
   *
   * @param begun whether the impairment should be in force, or should have ended
   * @param links the probes of each link that is not cut
   */
  public static Effect of(Impairment asked, boolean begun, List<Probes> links) {
    if (links.isEmpty()) {
      return new Effect(Status.UNOBSERVED, "it has no link to probe, or all are cut");
    }
    return switch (asked.kind()) {
      case DELAY -> delay(asked, begun, links);
      case LOSS -> {
        int sent = sum(links, Probes::sent);
        yield share(asked, begun, sent - sum(links, Probes::arrived), sent, links, "were lost");
      }
      case DUPLICATE -> share(asked, begun, links, Probes::duplicated, "arrived twice");
      case REORDER -> share(asked, begun, links, Probes::overtaken, "were overtaken");
      case CORRUPT -> share(asked, begun, links, Probes::corrupted, "were corrupted");
    };
  }

  private static Effect share(
      Impairment asked,
      boolean begun,
      List<Probes> links,
      ToIntFunction<Probes> affected,
      String what) {
    return share(asked, begun, sum(links, affected), sum(links, Probes::arrived), links, what);
  }

  private static Effect share(
      Impairment asked, boolean begun, int affected, int all, List<Probes> links, String what) {
    double share = (double) affected / Math.max(1, all);
    double wanted = asked.perMillion() / MILLION;
    boolean asWanted = all > 0 && (begun ? share >= BEGUN * wanted : share < ENDED * wanted);
    return new Effect(
        asWanted ? Status.INSTALLED : Status.REFUSED,
        "%s of %s probes on %s links %s".formatted(affected, all, links.size(), what));
  }

  private static Effect delay(Impairment asked, boolean begun, List<Probes> links) {
    long fastest = links.stream().mapToLong(Probes::fastestNanos).min().orElseThrow();
    long slowest = links.stream().mapToLong(Probes::fastestNanos).max().orElseThrow();
    if (slowest == NEVER) {
      return new Effect(Status.PARTLY, "no probe arrived on some of its links");
    }
    boolean asWanted = begun ? fastest >= asked.nanos() : slowest < asked.nanos();
    return new Effect(
        asWanted ? Status.INSTALLED : Status.REFUSED,
        String.format(
            Locale.ROOT,
            "the fastest probe took %.1f to %.1f ms on each of %d links",
            fastest / MILLION,
            slowest / MILLION,
            links.size()));
  }

  private static int sum(List<Probes> links, ToIntFunction<Probes> count) {
    return links.stream().mapToInt(count).sum();
  }
}
