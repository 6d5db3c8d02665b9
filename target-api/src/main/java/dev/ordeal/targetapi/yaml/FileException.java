package dev.ordeal.targetapi.yaml;

import dev.ordeal.history.text.Limits;

/** Reports an error in a file that a user wrote, with its position, in one line. */
public final class FileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  FileException(String line) {
    super(Limits.shortened(line));
  }

  /** Reports a problem of a file that was found after it was read. */
  public FileException(String line, Throwable cause) {
    super(Limits.shortened(line), cause);
  }
}
