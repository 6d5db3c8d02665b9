package dev.ordeal.harness.file;

/** Reports an error in a file that a user wrote, with its position, in one line. */
public final class FileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  FileException(String line) {
    super(line);
  }

  FileException(String line, Throwable cause) {
    super(line, cause);
  }
}
