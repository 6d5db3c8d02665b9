package dev.ordeal.harness.cli;

import dev.ordeal.environments.simulated.worker.UnsupportedMachineException;
import java.util.Objects;
import java.util.stream.Stream;

/** Ends a command with one line on standard error and an exit code. */
final class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  CommandFailure(int exitCode, String line) {
    super(line);
    this.exitCode = exitCode;
  }

  CommandFailure(int exitCode, String line, Throwable cause) {
    super(line, cause);
    boolean isOfMachine =
        Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
            .anyMatch(UnsupportedMachineException.class::isInstance);
    this.exitCode = isOfMachine ? ExitCode.HARNESS_FAILED : exitCode;
  }

  int exitCode() {
    return exitCode;
  }
}
