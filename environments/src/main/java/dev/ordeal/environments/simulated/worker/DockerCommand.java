package dev.ordeal.environments.simulated.worker;

import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs the command {@code docker}. */
final class DockerCommand {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private DockerCommand() {}

  static ProcessBuilder of(List<String> arguments) {
    ProcessBuilder docker =
        new ProcessBuilder(Stream.concat(Stream.of("docker"), arguments.stream()).toList());
    // Many Macs set it to linux/amd64, and an emulated JVM cannot trace programs.
    docker.environment().remove("DOCKER_DEFAULT_PLATFORM");
    return docker;
  }

  static CommandResult run(String... arguments) throws IOException {
    return CommandResult.of(of(List.of(arguments)), LIMIT);
  }

  /** Returns the value of a Go template, without the warnings that the command prints around it. */
  static String query(String template, String... command) throws IOException {
    String mark = "value=";
    CommandResult result =
        run(
            Stream.concat(Stream.of(command), Stream.of("--format", mark + template))
                .toArray(String[]::new));
    return result.linesOrThrow().stream()
        .filter(line -> line.startsWith(mark))
        .map(line -> line.substring(mark.length()))
        .findFirst()
        .orElseThrow(() -> new IOException(String.join("; ", result.lines())));
  }
}
