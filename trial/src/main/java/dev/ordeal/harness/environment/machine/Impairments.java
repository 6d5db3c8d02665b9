package dev.ordeal.harness.environment.machine;

import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Impairment.Kind;
import java.util.EnumMap;
import java.util.Map;

/** The current impairments of links, at most one of each kind. */
public final class Impairments {
  private final Map<Kind, Impairment> inForce = new EnumMap<>(Kind.class);

  public void begin(Impairment impairment) {
    inForce.put(impairment.kind(), impairment);
  }

  public void end(Kind kind) {
    inForce.remove(kind);
  }

  public boolean none() {
    return inForce.isEmpty();
  }

  /** Returns the current impairment of this kind on a link, or null. */
  public Impairment on(Kind kind, String from, String to) {
    if (inForce.isEmpty()) {
      return null;
    }
    Impairment impairment = inForce.get(kind);
    return impairment != null && impairment.concerns(from, to) ? impairment : null;
  }

  /** Returns the probability of this kind of trouble on a link, per million messages. */
  public int perMillion(Kind kind, String from, String to) {
    Impairment impairment = on(kind, from, to);
    return impairment == null ? 0 : impairment.perMillion();
  }

  /** Returns the maximum additional latency of a message. */
  public long nanosMax() {
    return inForce.values().stream().mapToLong(each -> each.nanos() + each.jitterNanos()).sum();
  }
}
