package dev.ordeal.harness.environment.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;

/** The output of a short program, such as a compiler. */
final class ProgramOutput {
  private ProgramOutput() {}

  /**
   * Runs a program until it ends.
   *
   * @return the lines that it printed, errors included
   * @throws IOException if the program cannot be started, or ends with another exit code than 0.
   *     The message is the program's output
   */
  static List<String> of(ProcessBuilder program) throws IOException {
    Process process = program.redirectErrorStream(true).start();
    try {
      List<String> lines =
          new String(process.getInputStream().readAllBytes(), UTF_8).strip().lines().toList();
      int code = process.waitFor();
      if (code != 0) {
        throw new IOException(
            lines.isEmpty()
                ? "%s fails with exit code %d".formatted(program.command().get(0), code)
                : String.join("; ", lines));
      }
      return lines;
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
