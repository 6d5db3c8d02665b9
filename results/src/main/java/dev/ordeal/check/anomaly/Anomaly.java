package dev.ordeal.check.anomaly;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import java.util.List;
import java.util.Objects;

/**
 * Something that a client saw and that a correct system never shows: a stale read, a lost write, a
 * duplicate.
 *
 * @param kind the field's name for it, in lower case, such as {@code stale read}
 * @param headline one plain sentence that begins with the kind
 * @param involved the operations that prove it, each with its role
 */
public record Anomaly(String kind, String headline, List<Involved> involved) {

  /** The kind of a violation for which the field has no name. */
  public static final String NOT_LINEARIZABLE = "not linearizable";

  /** The kind of a write that some node lacks in the end, while another still returns it. */
  public static final String STALE_REPLICA = "stale replica";

  /**
   * An operation that has a part in an anomaly.
   *
   * @param role what it has to do with it, in a few words, such as {@code lost}
   * @param call the operation
   */
  public record Involved(String role, Call call) {
    /** Rejects missing parts. */
    public Involved {
      Objects.requireNonNull(role, "role");
      Objects.requireNonNull(call, "call");
    }
  }

  /** Copies the list and rejects missing parts. */
  public Anomaly {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(headline, "headline");
    involved = List.copyOf(involved);
  }

  /**
   * Names an anomaly and puts its kind before the sentence.
   *
   * @param sentence what a client saw, without the final period
   */
  public static Anomaly of(String kind, String sentence, List<Involved> involved) {
    return new Anomaly(kind, Phrases.capitalized(kind) + ": " + sentence + ".", involved);
  }

  /** Does the same for operations that are given one by one. */
  public static Anomaly of(String kind, String sentence, Involved... involved) {
    return of(kind, sentence, List.of(involved));
  }
}
