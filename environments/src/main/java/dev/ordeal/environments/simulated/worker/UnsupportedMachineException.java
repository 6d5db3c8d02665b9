package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.EnvironmentException;

/**
 * Says that this machine cannot simulate, from code that reads a user's input and reports only
 * unchecked exceptions.
 */
public final class UnsupportedMachineException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  UnsupportedMachineException(EnvironmentException cause) {
    super(cause.getMessage(), cause);
  }
}
