package dev.ordeal.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The observations on each node after the injection or the healing of a fault.
 *
 * @param status {@code installed}, {@code partly}, {@code refused} or {@code unobserved}; {@code
 *     unknown} if the history has no evidence
 * @param nodes the observation on each node, in the order of the history
 */
public record FaultEvidence(String status, Map<String, Seen> nodes) {

  /** Stands for missing evidence. */
  public static final FaultEvidence NONE = new FaultEvidence("unknown", Map.of());

  /**
   * The observation on one node.
   *
   * @param status {@code installed}, {@code partly}, {@code refused}, {@code unobserved} or {@code
   *     unknown}
   * @param words the observation in words
   */
  public record Seen(String status, String words) {
    /** Rejects missing parts. */
    public Seen {
      Objects.requireNonNull(status, "status");
      Objects.requireNonNull(words, "words");
    }
  }

  /** Copies the nodes, in their order. */
  public FaultEvidence {
    Objects.requireNonNull(status, "status");
    nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
  }

  /** Returns whether the effect was observed wherever that was possible. */
  public boolean installed() {
    return status.equals("installed");
  }

  /** Returns whether it was done, but nothing could show the effect, as when the node was down. */
  public boolean unobserved() {
    return status.equals("unobserved");
  }

  /** Returns whether it could not be done, or had no effect. */
  public boolean refused() {
    return status.equals("refused");
  }

  /** Reads the {@code evidence} of a nemesis event; missing parts are {@code unknown}. */
  static FaultEvidence of(Object json) {
    if (!(json instanceof Map<?, ?> evidence)) {
      return NONE;
    }
    Map<String, Seen> nodes = new LinkedHashMap<>();
    if (evidence.get("nodes") instanceof Map<?, ?> seen) {
      seen.forEach((node, effect) -> nodes.put(String.valueOf(node), seen(effect)));
    }
    return new FaultEvidence(word(evidence.get("status"), "unknown"), nodes);
  }

  private static Seen seen(Object effect) {
    return effect instanceof Map<?, ?> map
        ? new Seen(word(map.get("status"), "unknown"), word(map.get("seen"), ""))
        : new Seen("unknown", word(effect, ""));
  }

  private static String word(Object value, String otherwise) {
    return value == null ? otherwise : value.toString();
  }
}
