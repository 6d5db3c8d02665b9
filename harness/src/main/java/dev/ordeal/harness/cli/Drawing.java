package dev.ordeal.harness.cli;

import dev.ordeal.report.page.HistoryReport;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * How a judged history is drawn.
 *
 * @param kind the kind of the drawing
 * @param output the file to write, or null for one beside the history
 */
record Drawing(Kind kind, Path output) {

  /** The kinds of drawings. */
  enum Kind {
    /** A page with everything. */
    HTML,
    /** The counterexample as a picture. */
    SVG,
    /** The counterexample in characters, printed. */
    TEXT
  }

  /** Draws the report on the history in a file, and says where the drawing is. */
  void draw(Path file, HistoryReport report, PrintWriter out) {
    Optional<String> drawn;
    try {
      drawn =
          switch (kind) {
            case HTML -> Optional.of(report.html());
            case SVG -> report.svg();
            case TEXT -> report.text();
          };
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, "cannot draw the report: " + e, e);
    }
    if (drawn.isEmpty()) {
      out.println("  The verdict has no counterexample to draw.");
    } else if (kind == Kind.TEXT) {
      out.print("\n" + drawn.get() + "\n");
    } else {
      Path target = output == null ? beside(file) : output;
      write(target, drawn.get());
      out.println("  report: " + target);
    }
  }

  private Path beside(Path file) {
    return file.resolveSibling(file.getFileName() + "." + kind.name().toLowerCase(Locale.ROOT));
  }

  private static void write(Path target, String text) {
    try {
      Files.writeString(target, text);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "cannot write "
              + target
              + ": "
              + Reason.of(e)
              + "; "
              + Shell.ordeal("report")
              + " --output FILE writes it elsewhere",
          e);
    }
  }
}
