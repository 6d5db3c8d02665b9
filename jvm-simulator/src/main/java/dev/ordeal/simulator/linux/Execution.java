package dev.ordeal.simulator.linux;

import java.util.OptionalInt;

/** An {@link Exec} that has been started. */
public interface Execution {
  /** Returns what it has written to its standard output so far. */
  byte[] output();

  /** Returns what it has written to its standard error so far. */
  byte[] errors();

  /** Returns its exit code; empty while it runs. */
  OptionalInt exitCode();

  /** Kills it and all that it has started, with the next steps. */
  void kill();
}
