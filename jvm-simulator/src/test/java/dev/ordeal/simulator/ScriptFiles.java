package dev.ordeal.simulator;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Plays each file as a {@link Script} twice, all in one JVM, for {@code .ci/arm64}. */
final class ScriptFiles {
  private ScriptFiles() {}

  public static void main(String[] files) throws Exception {
    if (!Simulation.isAvailable()) {
      System.exit(
          SimulatorJvm.find()
              .start(List.of(), ScriptFiles.class, List.of(files), ProcessBuilder::inheritIO)
              .waitFor());
    }
    for (String file : files) {
      for (String run : List.of("first", "second")) {
        System.out.println("== " + file + "." + run);
        Script.main(Files.readAllLines(Path.of(file)).toArray(String[]::new));
      }
    }
    System.exit(0);
  }
}
