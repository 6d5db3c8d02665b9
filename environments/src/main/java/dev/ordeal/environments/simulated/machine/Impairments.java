package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The current impairments of links, at most one of each kind, and a delay of single links beside
 * them.
 */
public final class Impairments {
  private final Map<Kind, Impairment> inForce = new EnumMap<>(Kind.class);

  private Optional<Impairment> lateLinks = Optional.empty();

  public void begin(Impairment impairment) {
    if (isOfSingleLinks(impairment)) {
      lateLinks = Optional.of(impairment);
    } else {
      inForce.put(impairment.kind(), impairment);
    }
  }

  static boolean isOfSingleLinks(Impairment impairment) {
    return impairment.kind() == Kind.DELAY && !impairment.peers().isEmpty();
  }

  void endOfSingleLinks() {
    lateLinks = Optional.empty();
  }

  public void end(Kind kind) {
    inForce.remove(kind);
  }

  public boolean none() {
    return inForce.isEmpty() && lateLinks.isEmpty();
  }

  /** Returns the current impairment of this kind on a link, or null. */
  public Impairment on(Kind kind, String from, String to) {
    if (none()) {
      return null;
    }
    Impairment impairment = inForce.get(kind);
    Impairment usual = impairment != null && impairment.concerns(from, to) ? impairment : null;
    return kind != Kind.DELAY || lateLinks.isEmpty()
        ? usual
        : lateLinks
            .filter(
                late -> late.concerns(from, to) && (usual == null || late.nanos() > usual.nanos()))
            .orElse(usual);
  }

  /** Returns the probability of this kind of trouble on a link, per million messages. */
  public int perMillion(Kind kind, String from, String to) {
    Impairment impairment = on(kind, from, to);
    return impairment == null ? 0 : impairment.perMillion();
  }

  /** Returns the maximum additional latency of a message. */
  public long nanosMax() {
    return Stream.concat(inForce.values().stream(), lateLinks.stream())
        .mapToLong(each -> each.nanos() + each.jitterNanos())
        .sum();
  }
}
