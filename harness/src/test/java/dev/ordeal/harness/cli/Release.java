package dev.ordeal.harness.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A release, and the files that it wrote. They differ from its output only in the names of the
 * machine, and are never written again.
 */
enum Release {
  FIRST("3eb57d82"),
  SECOND("e7b52026"),
  THIRD("5dab7b42"),
  FOURTH("c6a8d1a8"),
  FIFTH("4f00c230");

  /** The trial of {@code night.yml} that fails. */
  static final String INVALID = "small-paxos-F01-register-partition-leader-500ms-2s-sim";

  private final String commit;

  Release(String commit) {
    this.commit = commit;
  }

  Path file(String name) {
    return Path.of("src/test/resources/releases", commit, name);
  }

  /** Returns the directory of the only run of a trial, a night or an experiment. */
  Path run(String name) throws IOException {
    return onlyRun(file("store"), name);
  }

  /** Returns the only entry with a timestamp under this name in a run store. */
  static Path onlyRun(Path store, String name) throws IOException {
    try (Stream<Path> entries = Files.list(store.resolve(name))) {
      List<Path> runs =
          entries.filter(each -> each.getFileName().toString().matches("[0-9].*")).toList();
      if (runs.size() != 1) {
        throw new AssertionError("expected one run of " + name + ", found " + runs);
      }
      return runs.get(0);
    }
  }

  /** Copies all files into an existing directory, and returns the run store among them. */
  Path copyTo(Path directory) throws IOException {
    Path files = file("");
    try (Stream<Path> all = Files.walk(files)) {
      for (Path each : all.skip(1).toList()) {
        Files.copy(each, directory.resolve(files.relativize(each)));
      }
    }
    return directory.resolve("store");
  }
}
