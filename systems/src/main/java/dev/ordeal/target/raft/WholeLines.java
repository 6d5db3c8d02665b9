package dev.ordeal.target.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;

/**
 * Reads a connection so that its end is an exception. Otherwise {@code readLine} returns a line
 * that was cut short, and {@code write x 12} passes for {@code write x 123}.
 */
final class WholeLines extends InputStreamReader {
  private WholeLines(InputStream in) {
    super(in, UTF_8);
  }

  static BufferedReader of(InputStream in) {
    return new BufferedReader(new WholeLines(in));
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int count = super.read(buffer, offset, length);
    if (count < 0) {
      throw new EOFException("the node closed the connection");
    }
    return count;
  }
}
