package dev.ordeal.check.invariant;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import java.util.List;
import java.util.Objects;

/**
 * A rule that the calls of a history must keep. It is checked in two steps: {@link #count}
 * evaluates the calls on each key, and {@link #conclude} draws a conclusion from the results.
 *
 * @param <K> the result of counting the calls on one key
 */
interface Invariant<K> {

  /**
   * What one key, or all of them together, prove.
   *
   * @param status invalid only if the rule was surely broken
   * @param words one or more sentences; the first is the anomaly's headline, if there is one
   * @param anomaly what a client saw; only if invalid, else null
   */
  record Finding(Verdict.Status status, String words, Anomaly anomaly) {
    /** Rejects missing parts. */
    public Finding {
      Objects.requireNonNull(status, "status");
      Objects.requireNonNull(words, "words");
    }

    static Finding valid(String words) {
      return new Finding(Verdict.Status.VALID, words, null);
    }

    static Finding unknown(String words) {
      return new Finding(Verdict.Status.UNKNOWN, words, null);
    }

    /** Says more than the anomaly's headline, if there is more to say. */
    static Finding invalid(Anomaly anomaly, String more) {
      return new Finding(
          Verdict.Status.INVALID, (anomaly.headline() + " " + more).strip(), anomaly);
    }
  }

  /** Returns the name that the command line gives it. */
  String name();

  /** Returns a short description of the rule. */
  String asks();

  /** Returns whether a rule that is broken stays so, whatever happens later. */
  default boolean judgesBeginnings() {
    return false;
  }

  /** Returns the calls of a history in the form that {@link #count} takes. */
  default List<Call> judged(Calls calls) {
    return calls;
  }

  /**
   * Counts the calls on a key, given in order of invocation.
   *
   * @throws IllegalArgumentException if a call is malformed; this ends the check
   */
  K count(List<Call> calls);

  /** Draws the conclusion from at least one key. */
  Finding conclude(List<K> keys);
}
