package dev.ordeal.runner.phases;

import dev.ordeal.simulator.event.ProgramEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Records the file operations of simulated programs, as an extra log for each node. */
public final class FileJournal {
  private static final Map<ProgramEvent.Kind, String> VERBS =
      Map.of(
          ProgramEvent.Kind.CREATE, "creates",
          ProgramEvent.Kind.RENAME, "renames a file to",
          ProgramEvent.Kind.TRUNCATE, "truncates",
          ProgramEvent.Kind.DELETE, "deletes",
          ProgramEvent.Kind.FSYNC, "has synced");

  private final Map<String, StringBuilder> logs = new TreeMap<>();

  public void note(ProgramEvent event, long nanos) {
    if (event.after() && VERBS.containsKey(event.kind())) {
      logs.computeIfAbsent(event.host(), host -> new StringBuilder())
          .append(
              String.format(
                  Locale.ROOT,
                  "%.6f [disk] %s %s\n",
                  nanos / 1e9,
                  VERBS.get(event.kind()),
                  event.subject()));
    }
  }

  /** Writes the log of each node into its folder. */
  public void write(Path nodes) throws IOException {
    for (Map.Entry<String, StringBuilder> log : logs.entrySet()) {
      Path node = Files.createDirectories(nodes.resolve(log.getKey()));
      Files.writeString(node.resolve("disk.log"), log.getValue());
    }
  }
}
