package dev.ordeal.targetapi.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.simulator.SimulatorJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Resolves artifacts for a JVM that simulates without a launcher, since it has no real network. */
final class OtherJvm {

  private OtherJvm() {}

  /** Runs {@link MavenResolver#resolve} in a child JVM. */
  static List<Path> resolve(List<String> coordinates, List<String> exclusions) {
    try {
      Path answer = Files.createTempFile("ordeal-class-path", ".txt");
      try {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SimulatorJvm.inheritedOptions());
        command.addAll(
            List.of("-cp", System.getProperty("java.class.path"), OtherJvm.class.getName()));
        command.addAll(
            List.of(
                answer.toString(), String.join(" ", coordinates), String.join(" ", exclusions)));
        int code = new ProcessBuilder(command).inheritIO().start().waitFor();
        List<String> lines = Files.readAllLines(answer, UTF_8);
        if (code != 0) {
          throw new IllegalStateException(
              lines.isEmpty()
                  ? "cannot resolve " + coordinates + ": exit code " + code
                  : lines.get(0));
        }
        return lines.stream().map(Path::of).toList();
      } finally {
        Files.delete(answer);
      }
    } catch (IOException e) {
      throw new IllegalStateException("cannot resolve " + coordinates + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /**
   * Takes a file, coordinates and exclusions, and writes the resolved jars or the error to the
   * file.
   */
  public static void main(String[] arguments) throws IOException {
    Path answer = Path.of(arguments[0]);
    try {
      List<Path> jars = MavenResolver.resolve(words(arguments[1]), words(arguments[2]));
      Files.write(answer, jars.stream().map(Path::toString).toList(), UTF_8);
    } catch (IllegalStateException | IllegalArgumentException e) {
      Files.writeString(answer, e.getMessage(), UTF_8);
      System.exit(1);
    }
  }

  private static List<String> words(String text) {
    return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
