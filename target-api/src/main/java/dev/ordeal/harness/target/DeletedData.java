package dev.ordeal.harness.target;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The line in a node's log that says that a fault has deleted the node's data. Without this line,
 * the checker blames the node for the loss.
 */
public final class DeletedData {

  private DeletedData() {}

  /** Returns the line. */
  public static String line(String node) {
    return "the data of " + node + " was deleted";
  }

  /**
   * Appends the line to a log, once for each time that the node's data was deleted.
   *
   * @throws IOException if the log cannot be written
   */
  public static void append(String node, int times, Path log) throws IOException {
    if (times > 0) {
      Files.writeString(
          log,
          (line(node) + "\n").repeat(times),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
