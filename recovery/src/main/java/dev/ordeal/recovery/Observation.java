package dev.ordeal.recovery;

import dev.ordeal.environments.ErrorLines;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of the tests, and the services that were in trouble at its end.
 *
 * @param waitedNanos how long it had waited for its turn when it began
 * @param testError empty if the tests passed
 * @param exits the services that are down, or have crashed since the run before
 */
public record Observation(
    long beganNanos,
    long endedNanos,
    long waitedNanos,
    Optional<String> testError,
    String output,
    List<Exit> exits) {
  /**
   * A service that has ended by itself, or has pods that are not ready.
   *
   * @param how such as {@code exit code 1}
   */
  public record Exit(String service, String how, Kind kind) {
    /** What has become of the service. */
    public enum Kind {
      /** It has ended with an error, and its restart policy brings it back. */
      CRASHED,
      DOWN_AFTER_CRASH,
      /** It has ended with exit code 0, as a job does. */
      FINISHED,
      /** It has not ended, and only lacks ready pods. */
      UNREADY
    }

    public boolean isUnready() {
      return kind == Kind.UNREADY;
    }

    public boolean staysDown() {
      return kind == Kind.DOWN_AFTER_CRASH || kind == Kind.FINISHED;
    }

    public String words() {
      return switch (kind) {
        case CRASHED -> service + " crashed with " + how;
        case DOWN_AFTER_CRASH, FINISHED -> service + " stays down after " + how;
        case UNREADY -> service + " " + how;
      };
    }
  }

  public Observation with(List<Exit> seen) {
    return new Observation(beganNanos, endedNanos, waitedNanos, testError, output, seen);
  }

  /** Returns when it would have begun without other copies of the stack. */
  long dueNanos() {
    return beganNanos - waitedNanos;
  }

  public boolean isGood() {
    return testError.isEmpty() && exits.isEmpty();
  }

  /**
   * Returns its problem as stored scenarios expect it: with the end of the output in place of the
   * cause.
   */
  String identity() {
    return testError
        .map(error ->
            ErrorLines.cause(output)
                .filter(error::endsWith)
                .map(quote ->
                    error.substring(0, error.length() - quote.length()) + ErrorLines.ending(output))
                .orElse(error))
        .orElseGet(this::problem);
  }

  /** Returns the services that have ended, without those that are only not ready. */
  public List<Exit> endings() {
    return exits.stream().filter(each -> !each.isUnready()).toList();
  }

  List<String> unready() {
    return exits.stream().filter(Exit::isUnready).map(Exit::service).toList();
  }

  List<String> down() {
    return exits.stream().filter(Exit::staysDown).map(Exit::service).toList();
  }

  public String problem() {
    return Stream.concat(exits.stream().map(Exit::words), testError.stream())
        .collect(Collectors.joining("; "));
  }
}
