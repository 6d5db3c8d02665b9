package dev.ordeal.check;

import dev.ordeal.check.anomaly.Anomalies;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.calls.KeyCalls;
import dev.ordeal.check.explain.Explanation;
import dev.ordeal.check.explain.UnplacedCall;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.model.Model;
import java.util.List;
import java.util.Objects;

/**
 * Shows why a history is not linearizable. There is an order that explains everything up to the
 * return of one operation, the unplaced one, but none that includes this return. The outcome of an
 * operation that was still running then is taken from its later completion: one that failed later
 * did not happen.
 *
 * @param key the key, or null if the history has a single object without a key
 * @param anomaly what a client saw, named by its kind
 * @param words why that is impossible, as a paragraph: the operations that contradict it
 * @param unplaced the operation without a valid linearization point
 * @param around the operations that ran at the same time or ended just before, in order of call
 * @param possibleStates the states that the object may have had just before the unplaced operation
 *     returned, and why the operation is impossible in each
 * @param longestPrefix an order that explains all operations that returned before the unplaced one
 * @param places the linearization points of the last operations in that order
 */
public record Counterexample(
    String key,
    Anomaly anomaly,
    String words,
    Call unplaced,
    List<Call> around,
    List<PossibleState> possibleStates,
    List<Call> longestPrefix,
    List<Place> places) {

  /**
   * The linearization point of an operation, in one order that explains the history up to there.
   *
   * @param call the operation
   * @param point the index of the event right after which the operation takes effect; operations
   *     with the same point take effect in list order
   * @param pointTime the time of that event, in nanoseconds since the trial began
   * @param before the state before the operation, in words
   * @param after the state after it, in words
   */
  public record Place(Call call, long point, long pointTime, String before, String after) {
    /** Rejects null for the call and the states. */
    public Place {
      Objects.requireNonNull(call, "call");
      Objects.requireNonNull(before, "before");
      Objects.requireNonNull(after, "after");
    }
  }

  /**
   * A state that the object may have had, and why the operation is impossible in it.
   *
   * @param state the state in words
   * @param refusal the reason as half a sentence
   */
  public record PossibleState(String state, String refusal) {
    /** Rejects null. */
    public PossibleState {
      Objects.requireNonNull(state, "state");
      Objects.requireNonNull(refusal, "refusal");
    }
  }

  /** Copies the lists and rejects null, except for the key. */
  public Counterexample {
    Objects.requireNonNull(anomaly, "anomaly");
    Objects.requireNonNull(words, "words");
    Objects.requireNonNull(unplaced, "unplaced");
    around = List.copyOf(around);
    possibleStates = List.copyOf(possibleStates);
    longestPrefix = longestPrefix instanceof Calls ? longestPrefix : List.copyOf(longestPrefix);
    places = List.copyOf(places);
  }

  /** Makes a counterexample without linearization points. */
  Counterexample(
      String key,
      Anomaly anomaly,
      String words,
      Call unplaced,
      List<Call> around,
      List<PossibleState> possibleStates,
      List<Call> longestPrefix) {
    this(key, anomaly, words, unplaced, around, possibleStates, longestPrefix, List.of());
  }

  /** Converts the explanation of an engine into a counterexample without linearization points. */
  static Counterexample of(Model<?> model, KeyCalls key, Explanation<?> explanation) {
    UnplacedCall<?> found = explanation.found();
    return new Counterexample(
        key.key(),
        Anomalies.of(model, key, found.call(), explanation.onlyStates()),
        explanation.words(),
        found.call(),
        explanation.around(),
        explanation.refusals().stream()
            .map(refusal -> new PossibleState(refusal.state(), refusal.reason()))
            .toList(),
        found.longestPrefix());
  }

  /** Returns a copy with these linearization points. */
  Counterexample with(List<Place> found) {
    return new Counterexample(
        key, anomaly, words, unplaced, around, possibleStates, longestPrefix, found);
  }

  /** Returns what a client saw, in one sentence. */
  public String headline() {
    return anomaly.headline();
  }
}
