package dev.ordeal.environments.stack;

import java.util.OptionalInt;

/**
 * Says whether a container starts again after it has ended by itself.
 *
 * @param retries how often at most; empty for no limit
 */
public record RestartPolicy(boolean afterFailure, boolean afterSuccess, OptionalInt retries) {
  public static final RestartPolicy NEVER = new RestartPolicy(false, false, OptionalInt.empty());

  public boolean restarts(int exitCode, int restartsSoFar) {
    return (exitCode == 0 ? afterSuccess : afterFailure)
        && (retries.isEmpty() || restartsSoFar < retries.getAsInt());
  }
}
