package dev.ordeal.history.text;

import java.io.IOException;

/** Says on which line a file is no text that can be read, and why. */
public final class TextException extends IOException {
  private static final long serialVersionUID = 1;

  private final long line;
  private final String problem;

  /** Describes what is wrong on a line, counted from 1; 0 is the whole file. */
  public TextException(long line, String problem) {
    super(line == 0 ? problem : "line " + line + ": " + problem);
    this.line = line;
    this.problem = problem;
  }

  /** Returns the line, counted from 1. */
  public long line() {
    return line;
  }

  /** Returns the message without the line. */
  public String problem() {
    return problem;
  }
}
