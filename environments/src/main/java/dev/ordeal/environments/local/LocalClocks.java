package dev.ordeal.environments.local;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeClock;
import dev.ordeal.history.text.Resources;
import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives each node a time of day of its own, for trials with faults that set it wrong. */
final class LocalClocks {
  private static final String SCRIPT = "clock.pl";
  private static final String SOURCE = "clock.c";

  private final Path directory;

  private LocalClocks(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates the clocks of these nodes.
   *
   * @param directory a new directory for their files
   * @throws EnvironmentException if this machine has no C compiler or no Perl
   */
  static Map<String, NodeClock> create(Path directory, List<String> nodes)
      throws EnvironmentException {
    LocalClocks clocks = new LocalClocks(directory);
    try {
      Files.createDirectories(directory);
      for (String file : List.of(SCRIPT, SOURCE)) {
        Files.writeString(directory.resolve(file), Resources.text(NodeClock.class, file));
      }
      List<String> compiler =
          new ArrayList<>(List.of("cc", "-shared", "-fPIC", "-O2", "-nostdlib"));
      // Before glibc 2.34, dlsym is in a library that not all programs load.
      compiler.addAll(List.of("-Wl,--no-as-needed", "-o", NodeClock.LIBRARY, SOURCE, "-ldl"));
      clocks.run(compiler);
      clocks.script(NodeClock.creation(nodes));
    } catch (IOException | UncheckedIOException e) {
      throw new EnvironmentException(
          "the fault clock:wall needs cc and perl on local (%s). Use --on docker or --on sim."
              .formatted(e.getMessage()),
          e);
    }
    Map<String, NodeClock> created = new LinkedHashMap<>();
    nodes.forEach(node -> created.put(node, new NodeClock(node, clocks::script)));
    return created;
  }

  private List<String> script(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("perl", SCRIPT));
    command.addAll(arguments);
    try {
      return run(command);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private List<String> run(List<String> command) throws IOException {
    ProcessBuilder program = new ProcessBuilder(command).directory(directory.toFile());
    program.environment().put("CLOCKS", directory.toString());
    return CommandResult.of(program, Duration.ofMinutes(2)).linesOrThrow();
  }
}
