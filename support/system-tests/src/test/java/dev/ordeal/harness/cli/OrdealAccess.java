package dev.ordeal.harness.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/** Opens the command line to the tests of another package. */
public final class OrdealAccess {
  private OrdealAccess() {}

  /**
   * Runs a command in this JVM, and returns what it printed.
   *
   * @throws IllegalArgumentException if it refuses its arguments or fails
   */
  public static String run(String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter printer = new PrintWriter(output, true);
    int code = Ordeal.commandLine().setOut(printer).setErr(printer).execute(arguments);
    if (code == ExitCode.BAD_ARGUMENTS || code == ExitCode.HARNESS_FAILED) {
      throw new IllegalArgumentException(output.toString().strip());
    }
    return output.toString();
  }
}
