package dev.ordeal.runner.libraries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A line of a report: how far a library's test, or a group of its tests, has come.
 *
 * @param id JUnit's unique id
 * @param name the simple name of the class, followed by {@code #method} if there is one
 * @param isTest false for a group
 */
record Outcome(String id, String name, boolean isTest, Status status, String message) {
  enum Status {
    BEGUN,
    PASSED,
    FAILED
  }

  Outcome ended(Status how, String why) {
    return new Outcome(id, name, isTest, how, why);
  }

  boolean contains(String otherId) {
    return otherId.equals(id) || otherId.startsWith(id + "/");
  }

  void appendTo(Path report) {
    String line =
        String.join("\t", id, name, "" + isTest, status.name(), message.replaceAll("[^!-~]+", " "));
    try {
      Files.write(report, List.of(line), StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the last line for each id, in the order in which they began. */
  static List<Outcome> read(Path report) throws IOException {
    Map<String, Outcome> byId = new LinkedHashMap<>();
    for (String line : Files.readAllLines(report)) {
      String[] parts = line.split("\t", -1);
      byId.put(
          parts[0],
          new Outcome(
              parts[0],
              parts[1],
              Boolean.parseBoolean(parts[2]),
              Status.valueOf(parts[3]),
              parts[4]));
    }
    return List.copyOf(byId.values());
  }
}
