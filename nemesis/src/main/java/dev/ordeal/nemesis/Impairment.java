package dev.ordeal.nemesis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A degradation of links between nodes that does not cut them.
 *
 * @param kind what happens to messages
 * @param nodes the nodes whose links are degraded
 * @param way the direction, seen from those nodes
 * @param perMillion how many messages of a million are affected; all of them for a delay
 * @param nanos how much later a message arrives: at least, for a delay; at most, for one that is
 *     overtaken; 0 otherwise
 * @param jitterNanos how much more a delay may be, drawn anew for each message
 * @param peers the nodes at the other end of those links; empty for all
 */
public record Impairment(
    Kind kind,
    List<String> nodes,
    Way way,
    int perMillion,
    long nanos,
    long jitterNanos,
    List<String> peers) {

  /** What happens to messages. */
  public enum Kind {
    /** They arrive later, in the order in which they were sent. */
    DELAY(Capability.DELAY),
    /** Some never arrive. */
    LOSS(Capability.LOSS),
    /** Some arrive twice. */
    DUPLICATE(Capability.DUPLICATE),
    /** Some are overtaken by others. */
    REORDER(Capability.REORDER),
    /** Some arrive with other bytes. */
    CORRUPT(Capability.CORRUPT);

    private final Capability capability;

    Kind(Capability capability) {
      this.capability = capability;
    }

    /** Returns the word used on the command line and in histories. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns what an environment must be able to do. */
    public Capability capability() {
      return capability;
    }
  }

  /** A direction, seen from the affected nodes. */
  public enum Way {
    /** Messages from and to them. */
    BOTH,
    /** Messages from them. */
    FROM,
    /** Messages to them. */
    TO;

    /** Returns the word used in histories. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Degrades the links between these nodes and all others. */
  public Impairment(
      Kind kind, List<String> nodes, Way way, int perMillion, long nanos, long jitterNanos) {
    this(kind, nodes, way, perMillion, nanos, jitterNanos, List.of());
  }

  /** Copies the nodes. */
  public Impairment {
    nodes = List.copyOf(nodes);
    peers = List.copyOf(peers);
    if (perMillion < 1 || perMillion > 1_000_000) {
      throw new IllegalArgumentException(
          "an impairment affects 1 to 1000000 of a million messages, not " + perMillion);
    }
    if (nanos < 0 || jitterNanos < 0) {
      throw new IllegalArgumentException("a message cannot arrive before it was sent");
    }
  }

  /** Returns whether it affects messages from {@code sender} to {@code receiver}. */
  public boolean concerns(String sender, String receiver) {
    return (way != Way.TO && nodes.contains(sender) && isPeer(receiver))
        || (way != Way.FROM && nodes.contains(receiver) && isPeer(sender));
  }

  private boolean isPeer(String node) {
    return peers.isEmpty() || peers.contains(node);
  }

  /** Returns this as a JSON value. */
  public Map<String, Object> toJson() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("nodes", nodes);
    if (!peers.isEmpty()) {
      json.put("peers", peers);
    }
    json.put("way", way.word());
    json.put("perMillion", perMillion);
    json.put("nanos", nanos);
    json.put("jitterNanos", jitterNanos);
    return json;
  }
}
