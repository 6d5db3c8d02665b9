package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Runs a class of the tests in a JVM that can simulate. */
final class SimulatorTester {
  private SimulatorTester() {}

  /** Returns the lines that the class printed. */
  static List<String> run(Class<?> main, List<String> options, String... arguments)
      throws Exception {
    return run(0, main, options, arguments);
  }

  /** Returns the lines that the class printed before it ended with an exit code. */
  static List<String> run(int exitCode, Class<?> main, List<String> options, String... arguments)
      throws Exception {
    Path folder = Files.createTempDirectory("ordeal-simulator-");
    try {
      Path output = folder.resolve("output.txt");
      List<String> all = new ArrayList<>(options);
      // Simulations leave their files there.
      all.add("-Djava.io.tmpdir=" + folder);
      int code =
          jvm()
              .start(
                  all,
                  main,
                  List.of(arguments),
                  streams -> streams.redirectErrorStream(true).redirectOutput(output.toFile()))
              .waitFor();
      List<String> lines = Files.readAllLines(output);
      assertThat(code).as("%s", lines).isEqualTo(exitCode);
      return lines;
    } finally {
      delete(folder);
    }
  }

  static void delete(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(folder)) {
      files = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path file : files) {
      Files.delete(file);
    }
  }

  /** Aborts the test where there is no JDK 25. */
  static SimulatorJvm jvm() {
    return Needs.jdk25(SimulatorJvm::find);
  }
}
