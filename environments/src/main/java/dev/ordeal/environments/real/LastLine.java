package dev.ordeal.environments.real;

import dev.ordeal.environments.ErrorLines;
import java.util.List;

/** Picks the line of a process's output that most likely says why it has ended. */
public final class LastLine {
  private LastLine() {}

  /** Returns its {@link ErrorLines#lastWords last words}, or a note. */
  public static String of(List<String> output) {
    return ErrorLines.lastWords(output).orElse("(no output)");
  }
}
