package dev.ordeal.report.search;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A call that the tests cause, and what breaking it did.
 *
 * @param request the request of the tests in which it is made; empty for a call of a worker
 * @param position its place among the calls of that request, from 1
 * @param name such as {@code INSERT notes}; empty if it is encrypted or has no known words
 */
public record CallRow(
    String request,
    int position,
    String caller,
    String dependency,
    String name,
    List<Attempt> attempts) {
  /** From the least to the most telling. */
  public enum State {
    LEFT_OUT,
    /** The call did not come in the run that was to break it. */
    NOT_MET,
    /** The tests failed once, and passed again. */
    RECOVERED,
    /** The tests passed in spite of the fault. */
    HANDLED,
    /** It failed once, and not on a fresh copy. */
    NOT_CONFIRMED,
    UNCLEAR,
    WARNING,
    SUSPECTED,
    FAILED;

    public String text() {
      return this == FAILED ? name() : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the style of its badge. */
    public String tone() {
      return switch (this) {
        case LEFT_OUT, NOT_MET -> "plain";
        case RECOVERED, HANDLED -> "good";
        case NOT_CONFIRMED, UNCLEAR, WARNING, SUSPECTED -> "doubtful";
        case FAILED -> "bad";
      };
    }
  }

  /**
   * One way of breaking the call.
   *
   * @param finding the title of its failure or warning, or why it is unclear; else empty
   */
  public record Attempt(CallFault fault, State state, String finding) {
    public String text() {
      return state.text();
    }

    /** Returns the style of its badge. */
    public String tone() {
      return state.tone();
    }

    public boolean wasBroken() {
      return state.compareTo(State.NOT_MET) > 0;
    }
  }

  /** Returns the most telling attempt with this fault. */
  public Optional<Attempt> attempt(CallFault fault) {
    return attempts.stream()
        .filter(each -> each.fault() == fault)
        .max(Comparator.comparing(Attempt::state));
  }

  /** Returns it with one attempt for each fault, of its own and these. */
  public CallRow with(List<Attempt> others) {
    CallRow all =
        new CallRow(request, position, caller, dependency, name, Tried.both(attempts, others));
    return new CallRow(
        request,
        position,
        caller,
        dependency,
        name,
        Stream.of(CallFault.values()).flatMap(fault -> all.attempt(fault).stream()).toList());
  }

  CallRow withoutAttempts() {
    return new CallRow(request, position, caller, dependency, name, List.of());
  }

  /** Returns its name among all calls of a search. */
  public String title() {
    return "%s, call %s: %s to %s%s"
        .formatted(
            request.isEmpty() ? "outside of requests" : request,
            position,
            caller,
            dependency,
            name.isEmpty() ? "" : ", " + name);
  }
}
