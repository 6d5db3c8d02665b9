package dev.ordeal.harness.environment.real;

import java.util.List;
import java.util.regex.Pattern;

/** Picks the line of a process's output that most likely says why it has ended. */
public final class LastLine {
  private static final Pattern FRAME =
      Pattern.compile("\\s+(at .*|\\.\\.\\. \\d+ (more|common frames omitted))");

  private LastLine() {}

  /** Returns the last line that is not blank and no frame of a stack trace, or a note. */
  public static String of(List<String> output) {
    List<String> lines = output.stream().filter(line -> !line.isBlank()).toList();
    return lines.stream()
        .filter(line -> !FRAME.matcher(line.stripTrailing()).matches())
        .reduce((earlier, later) -> later)
        .or(() -> lines.stream().findFirst())
        .map(String::strip)
        .orElse("(no output)");
  }
}
