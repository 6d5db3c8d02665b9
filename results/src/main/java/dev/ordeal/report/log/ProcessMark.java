package dev.ordeal.report.log;

import java.util.Optional;

/**
 * The start or the unexpected end of a node's process, as an environment records it in the node's
 * log. These lines are a stored format, which only this class writes and reads.
 */
public enum ProcessMark {
  STARTED,
  /** The process has ended without a fault. */
  EXITED,
  /** The process has ended without a fault, after an exception. */
  CRASHED;

  /** The thread under which the simulation logs what happens to a process. */
  public static final String SIMULATED_THREAD = "process";

  public static final String SIMULATED_START = "starts";

  /** Begins each line that Ordeal adds to the log of a local process. */
  public static final String LOCAL_PREFIX = "--- ordeal: ";

  /** Follows that prefix, before the name of what starts. */
  public static final String LOCAL_START = "start of ";

  private static final String SIMULATED_EXIT = "exits by itself with code ";
  private static final String LOCAL_EXIT = " exited by itself with exit code ";
  private static final String LOCAL_EXIT_OF_FIRST_RELEASE = " ended by itself with exit code ";
  private static final String EXCEPTION = ", after ";

  /** Returns the text that marks the end of a simulated process. */
  public static String simulatedExit(int code, Optional<String> exception) {
    return SIMULATED_EXIT + code + exception.map(EXCEPTION::concat).orElse("");
  }

  /** Returns the text that marks the end of a local process, without the prefix. */
  public static String localExit(String node, int code) {
    return node + LOCAL_EXIT + code;
  }

  /** Returns what a line marks; empty for a line of the program itself. */
  public static Optional<ProcessMark> of(LogLine line) {
    return of(line.node(), line.thread(), line.text());
  }

  static Optional<ProcessMark> of(String node, String thread, String text) {
    if (thread.equals(SIMULATED_THREAD)) {
      if (text.startsWith(SIMULATED_EXIT)) {
        return Optional.of(text.contains(EXCEPTION) ? CRASHED : EXITED);
      }
      return text.equals(SIMULATED_START) ? Optional.of(STARTED) : Optional.empty();
    }
    if (!text.startsWith(LOCAL_PREFIX)) {
      return Optional.empty();
    }
    if (text.startsWith(LOCAL_PREFIX + node + LOCAL_EXIT)
        || text.startsWith(LOCAL_PREFIX + node + LOCAL_EXIT_OF_FIRST_RELEASE)) {
      return Optional.of(EXITED);
    }
    return text.startsWith(LOCAL_PREFIX + LOCAL_START + node + " ")
        ? Optional.of(STARTED)
        : Optional.empty();
  }
}
