package dev.ordeal.runner.scenario;

import dev.ordeal.history.text.Limits;

/** Reports an error in the text of a scenario, with its line, in one line. */
public final class ScenarioException extends Exception {
  private static final long serialVersionUID = 1;

  ScenarioException(int line, String problem, Throwable cause) {
    super("line " + line + ": " + Limits.shortened(problem), cause);
  }

  ScenarioException(String problem) {
    super(Limits.shortened(problem));
  }
}
