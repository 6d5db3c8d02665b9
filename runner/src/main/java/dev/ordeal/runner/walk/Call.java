package dev.ordeal.runner.walk;

import java.util.Optional;

/**
 * A call from one service to another, as it is found again in each run of the tests.
 *
 * @param request empty for a call that belongs to no request
 * @param name such as {@code INSERT notes}; empty if it is encrypted or has no known words
 * @param number its place among the calls with these services and this name, in its request or else
 *     in the whole run
 */
public record Call(
    Optional<Call.Request> request,
    String caller,
    String dependency,
    String name,
    int number,
    Call.When when) {
  /** What makes a service send a call. */
  public enum When {
    /** It works on the request, if the call has one. */
    IN_RUN,
    /** It is a worker, which gets no request itself and does the job that the request has left. */
    AFTER_REQUEST,
    /** It makes the call only once after each start. */
    AFTER_START,
    /** It makes the call only at the first use of a fresh stack, and stores the result. */
    AT_FIRST_USE
  }

  /** The name of what a server sends unasked, as to a subscriber or a standby. */
  public static final String PUSH = "push";

  /** Creates a call that its service makes in a request, or else at any time of a run. */
  public Call(
      Optional<Request> request, String caller, String dependency, String name, int number) {
    this(request, caller, dependency, name, number, When.IN_RUN);
  }

  /** A request of the tests, by its name and its place among those of that name. */
  public record Request(String name, int number) {
    public String words() {
      return number == 1 ? name : name + " #" + number;
    }
  }

  /** A caller and its dependency. */
  public record Pair(String caller, String dependency) {}

  /** Returns a call with the same services and name, in another place. */
  public Call at(Optional<Request> in, int place) {
    return new Call(in, caller, dependency, name, place);
  }

  public Call with(When other) {
    return new Call(request, caller, dependency, name, number, other);
  }

  /** Returns its services and its name, without its place. */
  public Call kind() {
    return at(Optional.empty(), 1);
  }

  public Pair pair() {
    return new Pair(caller, dependency);
  }

  /** Returns such as {@code SET, in POST /notes}. */
  public String words() {
    String own = name.isEmpty() ? "call " + number : name;
    return own
        + switch (when) {
          case IN_RUN ->
              request.map(each -> ", in " + each.words()).orElse(", outside of requests");
          case AFTER_REQUEST -> ", after " + request.orElseThrow().words();
          case AFTER_START -> ", made once after a start";
          case AT_FIRST_USE -> ", made once on a fresh stack";
        };
  }

  /** Returns whether no later run of the tests causes it. */
  public boolean isMadeOnce() {
    return when == When.AFTER_START || when == When.AT_FIRST_USE;
  }

  public boolean isPush() {
    return name.equals(PUSH);
  }
}
