package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Gets copies of what a program writes to its standard output and error. */
public record OutputCopies(OutputStream output, OutputStream errors) {
  /** Returns the descriptors 0, 1 and 2 of a program that also prints to its log. */
  List<Console> streams(Kernel kernel, ProgramOutput log) {
    Console out = console(kernel, log, output);
    return List.of(out, out, console(kernel, log, errors));
  }

  private static Console console(Kernel kernel, ProgramOutput log, OutputStream copy) {
    return new Console(
        kernel,
        bytes -> {
          log.write(bytes);
          try {
            Unsimulated.run(() -> copy.write(bytes));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
