package dev.ordeal.runner;

import dev.ordeal.harness.TrialException;
import java.util.List;

/**
 * The switches of a cluster that never became ready. It has no history, so they are the cause of
 * its exception.
 */
public final class StartSwitches extends Exception {
  private static final long serialVersionUID = 1L;

  private StartSwitches(List<String> lines) {
    super(String.join("\n", lines));
  }

  static TrialException within(TrialException.Kind kind, String message, List<String> lines) {
    return lines.isEmpty()
        ? new TrialException(kind, message)
        : new TrialException(kind, message, new StartSwitches(lines));
  }

  /** Returns their lines in a scenario. */
  public static List<String> of(TrialException gaveUp) {
    return gaveUp.getCause() instanceof StartSwitches switches
        ? switches.getMessage().lines().toList()
        : List.of();
  }
}
