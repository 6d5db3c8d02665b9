package dev.ordeal.harness.recovery;

import dev.ordeal.harness.environment.ErrorLines;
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
   * A service that has ended by itself.
   *
   * @param how such as {@code exit code 1}
   */
  public record Exit(String service, String how, boolean staysDown, boolean isError) {
    public String words() {
      return service + (staysDown ? " stays down after " : " crashed with ") + how;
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
        .map(
            error ->
                ErrorLines.cause(output)
                    .filter(error::endsWith)
                    .map(
                        quote ->
                            error.substring(0, error.length() - quote.length())
                                + ErrorLines.ending(output))
                    .orElse(error))
        .orElseGet(this::problem);
  }

  List<String> down() {
    return exits.stream().filter(Exit::staysDown).map(Exit::service).toList();
  }

  public String problem() {
    return Stream.concat(exits.stream().map(Exit::words), testError.stream())
        .collect(Collectors.joining("; "));
  }
}
