package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Containers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the log of a simulated node, whose lines begin with their time. */
final class SimulatedLog {
  private static final Pattern TIME = Pattern.compile("(\\d{1,9})\\.(\\d{6}) ");

  private SimulatedLog() {}

  static List<Containers.LogEntry> read(Path file) {
    Deque<Containers.LogEntry> entries = new ArrayDeque<>();
    try {
      new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
          .lines()
          .forEach(line -> {
            Matcher time = TIME.matcher(line);
            if (time.lookingAt()) {
              entries.add(
                  new Containers.LogEntry(
                      Long.parseLong(time.group(1) + time.group(2)) * 1_000,
                      line.substring(time.end())));
            }
            if (entries.size() > Containers.LOG_LINES) {
              entries.remove();
            }
          });
      return List.copyOf(entries);
    } catch (NoSuchFileException neverStarted) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
