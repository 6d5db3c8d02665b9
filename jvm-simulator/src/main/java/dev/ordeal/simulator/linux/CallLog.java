package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.OutputFile;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Appends each simulated call to the file that {@code -Dordeal.calls} names. It shows where two
 * runs part.
 */
final class CallLog {
  private static final Optional<PrintStream> LOG =
      Unsimulated.get(
          () -> Optional.ofNullable(System.getProperty("ordeal.calls")).map(CallLog::open));

  private CallLog() {}

  private static PrintStream open(String file) {
    try {
      return new PrintStream(new OutputFile(Path.of(file)), true, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void add(Call call, long result) {
    if (LOG.isPresent()) {
      Kernel kernel = call.kernel();
      String line =
          kernel.now()
              + " "
              + kernel.name()
              + " "
              + call.task()
              + " "
              + call
              + (call.isPassed() ? "" : " = " + (result < 0 ? Errno.nameOf(result) : result));
      Unsimulated.get(() -> LOG.get().append(line + "\n"));
    }
  }
}
