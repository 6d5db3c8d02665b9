package dev.ordeal.nemesis;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The observed effect of a {@link Cluster} verb on each node.
 *
 * @param effects from node to the effect observed there, in the order of nodes
 */
public record Evidence(Map<String, Effect> effects) {

  /** How much of an effect was observed. */
  public enum Status {
    /** It was observed wherever that was possible. */
    INSTALLED,
    /** Some of it was observed, and some failed. */
    PARTLY,
    /** It could not be done, or had no effect. */
    REFUSED,
    /** It was done, but nothing could show it: the node was down, or did not use its disk. */
    UNOBSERVED;

    /** Returns the status of two parts together; one that could not be observed does not count. */
    Status and(Status other) {
      if (this == other || other == UNOBSERVED) {
        return this;
      }
      return this == UNOBSERVED ? other : PARTLY;
    }

    /** Returns the word written into histories. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The effect observed on one node.
   *
   * @param status how much of the effect was observed there
   * @param seen the observation, in words: "no byte from n1, n2 arrived within 300 ms"
   */
  public record Effect(Status status, String seen) {
    /** Returns this effect and another one on the same node. */
    public Effect and(Effect other) {
      return new Effect(status.and(other.status), seen + "; " + other.seen);
    }
  }

  /** Copies the effects, in their order. */
  public Evidence {
    effects = Collections.unmodifiableMap(new LinkedHashMap<>(effects));
  }

  /** Returns evidence that holds the same effect for all these nodes. */
  public static Evidence same(Iterable<String> nodes, Status status, String seen) {
    Map<String, Effect> effects = new LinkedHashMap<>();
    nodes.forEach(node -> effects.put(node, new Effect(status, seen)));
    return new Evidence(effects);
  }

  /**
   * Returns the status that all nodes share, or partly. Nodes that could not be observed count only
   * if no other could.
   */
  public Status status() {
    return effects.values().stream()
        .map(Effect::status)
        .reduce(Status::and)
        .orElse(Status.INSTALLED);
  }

  /** Returns this as a JSON value for the history. */
  public Map<String, Object> toJson() {
    Map<String, Object> nodes = new LinkedHashMap<>();
    effects.forEach((node, effect) -> {
      Map<String, Object> seen = new LinkedHashMap<>();
      seen.put("status", effect.status().word());
      seen.put("seen", effect.seen());
      nodes.put(node, seen);
    });
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("status", status().word());
    json.put("nodes", nodes);
    return json;
  }
}
