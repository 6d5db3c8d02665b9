package dev.ordeal.recovery;

import dev.ordeal.environments.ErrorLines;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.util.Optional;

/**
 * A run of one of the user's own faults.
 *
 * @param command its error and its output
 * @param hasLeftTraces whether a request has failed, or a service has logged a new kind of line, at
 *     about its time
 */
public record ActionRun(Observation command, boolean hasLeftTraces) {
  /**
   * Returns the result of a command that has failed. The stack is not blamed for whatever that
   * command has left half done.
   */
  public static RecoveryResult ofFailure(Observation command) {
    return RecoveryResult.of(
        Outcome.UNCLEAR,
        "The action had no effect, since " + command.testError().orElseThrow() + ".",
        OtherCause.NO_EFFECT);
  }

  /**
   * Returns its result if the stack has passed by this rule, and nothing shows that the command has
   * reached it.
   */
  Optional<RecoveryResult> inVain(RecoveryRule rule) {
    return hasLeftTraces || rule.hasSeenTrouble()
        ? Optional.empty()
        : Optional.of(
            RecoveryResult.of(
                Outcome.UNCLEAR,
                "The action had no effect that Ordeal can see: no request or test failed, and no service logged a new kind of line. Its command printed "
                    + ErrorLines.cause(command.output()).map("this: "::concat).orElse("nothing")
                    + ".",
                OtherCause.NO_EFFECT));
  }
}
