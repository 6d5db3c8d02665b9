package dev.ordeal.harness.cli;

import dev.ordeal.harness.target.Target;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.targetapi.file.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares a target file with the one that a run or a scenario has recorded. */
final class TargetChanges {
  private TargetChanges() {}

  /** Returns a line for each difference; none for a seed, which records nothing. */
  static List<String> since(Path recorded, Target target) throws IOException {
    Path file = Files.isDirectory(recorded) ? recorded.resolve("trial.json") : recorded;
    return Files.isRegularFile(file)
        ? Fingerprint.differences(TextFile.readWhole(file, Limits.SCENARIO_BYTES), target)
        : List.of();
  }
}
