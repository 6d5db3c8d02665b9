package dev.ordeal.benchmarks.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The build of Ordeal that is measured. It is used only through its command line, so an earlier
 * build can be measured too. Mutated jars never enter the user's Maven repository or cache.
 *
 * @param work holds a Maven repository and a cache for the mutants
 */
record Installation(String command, Path work) {
  private static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";

  /** Runs one write, so that no search pays for downloads or for the command's first start. */
  void prepare(Library library) throws IOException, InterruptedException {
    Path folder = newFolder(library.target + "-start");
    Path scenario =
        Files.writeString(
            folder.resolve("write.scenario"),
            "target %s version=\"%s\"\nnodes 3\nwrite n1\n"
                .formatted(library.target, library.version));
    try (RunningCommand replay =
        mutated(library, Mutant.UNMUTATED, folder, "replay", scenario.toString())) {
      if (replay.awaitExitCode() != 0) {
        throw new IOException(
            library.target + " does not run even without faults; see " + log(folder));
      }
    }
  }

  /** Returns whether a stored trial is valid on the published jar. No verdict is not enough. */
  boolean isValidUnmutated(Path trial, Path folder) throws IOException, InterruptedException {
    return isValid(List.of(command, "replay", trial.toString()), folder);
  }

  /** Returns the same for the command that a search prints with a suspect. */
  boolean isValidUnmutated(String printed, Path folder) throws IOException, InterruptedException {
    return isValid(List.of("sh", "-c", "exec " + printed + " \"$@\"", "sh"), folder);
  }

  private static boolean isValid(List<String> words, Path folder)
      throws IOException, InterruptedException {
    try (RunningCommand replay = start(words, Map.of(), folder)) {
      return switch (replay.awaitExitCode()) {
        case 0 -> true;
        case 1, 2 -> false;
        default ->
            throw new IOException("the replay on the published jar broke off; see " + log(folder));
      };
    }
  }

  /**
   * Starts a command whose nodes run a mutant, with {@code folder} as its run store and for its
   * counts.
   */
  RunningCommand mutated(Library library, Mutant mutant, Path folder, String... arguments)
      throws IOException {
    Path repository = work.resolve("repository");
    library.install(mutant, repository);
    String options =
        "%s \"-Dmaven.repo.local=%s\" %s"
            .formatted(
                System.getenv().getOrDefault(JAVA_OPTIONS, ""),
                repository,
                LineCount.javaOptions(folder));
    return start(
        Stream.concat(Stream.of(command), Stream.of(arguments)).toList(),
        Map.of(JAVA_OPTIONS, options, "XDG_CACHE_HOME", work.resolve("cache").toString()),
        folder);
  }

  Path newFolder(String name) throws IOException {
    return Files.createTempDirectory(work, name + "-");
  }

  static Path log(Path folder) {
    return folder.resolve("output.log");
  }

  private static RunningCommand start(
      List<String> command, Map<String, String> variables, Path folder) throws IOException {
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of("--store", Files.createDirectories(folder).toString()));
    return new RunningCommand(words, variables, log(folder));
  }
}
