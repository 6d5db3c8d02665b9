package dev.ordeal.harness.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option that says where runs are kept. */
final class StoreOption {
  @Option(
      names = "--store",
      paramLabel = "DIR",
      order = 110,
      description = "Where runs are kept (default: results/runs).")
  private Path store;

  /** The launcher says where Ordeal lives; it is shown relative to here, if it lies below. */
  Path path() {
    if (store != null) {
      return usable(store);
    }
    Path home = Path.of(System.getProperty("ordeal.home", "")).toAbsolutePath();
    Path here = Path.of("").toAbsolutePath();
    Path standard = home.resolve("results").resolve("runs");
    return standard.startsWith(here) ? here.relativize(standard) : standard;
  }

  private static Path usable(Path store) {
    Path there = store.toAbsolutePath();
    while (!Files.exists(there)) {
      there = there.getParent();
    }
    if (!Files.exists(store) && !(Files.isDirectory(there) && Files.isWritable(there))) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "--store: cannot create " + store + ": " + there + " is no directory that you may write");
    }
    if (!Files.isDirectory(there)) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, "--store: " + store + " is no directory");
    }
    return store;
  }
}
