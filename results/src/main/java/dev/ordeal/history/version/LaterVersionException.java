package dev.ordeal.history.version;

import java.io.IOException;

/** Refuses a file of a later release, in one line: the file, its version, and the readable ones. */
public final class LaterVersionException extends IOException {
  private static final long serialVersionUID = 1L;

  LaterVersionException(String line) {
    super(line);
  }
}
