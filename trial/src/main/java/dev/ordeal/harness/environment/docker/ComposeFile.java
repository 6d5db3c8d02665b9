package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.file.ComposeLimits;
import dev.ordeal.harness.file.Value;
import dev.ordeal.harness.file.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A Compose file, and the files that override it. Only Compose reads them.
 *
 * @param files at least one
 */
public record ComposeFile(List<Path> files) {
  private static final List<List<String>> PROGRAMS =
      List.of(List.of("docker", "compose"), List.of("docker-compose"));

  /** Copies the list. */
  public ComposeFile {
    files = List.copyOf(files);
  }

  /**
   * Returns the services by name, as Compose has resolved them, without those of inactive profiles.
   *
   * @throws EnvironmentException if Compose is missing; a refusal if it rejects the file
   */
  public Map<String, Value> services() throws EnvironmentException {
    for (Path file : files) {
      if (!Files.isRegularFile(file)) {
        throw EnvironmentException.refusal("cannot read " + file + ": there is no such file");
      }
    }
    Optional<String> tooLarge = ComposeLimits.refusal(files);
    if (tooLarge.isPresent()) {
      throw EnvironmentException.refusal(tooLarge.get());
    }
    List<String> compose = command("ordeal");
    Value all = Yaml.parse(toString(), config(compose, "config")).entries().get("services");
    Map<String, Value> services = new TreeMap<>(all == null ? Map.of() : all.entries());
    services.keySet().retainAll(config(compose, "config", "--services").lines().toList());
    if (services.isEmpty()) {
      throw EnvironmentException.refusal(this + " has no services");
    }
    return services;
  }

  private String config(List<String> compose, String... arguments) throws EnvironmentException {
    Ran ran = run(compose, List.of(arguments), line -> {});
    if (ran.code != 0) {
      throw EnvironmentException.refusal("Compose rejects %s: %s".formatted(this, ran.complaint()));
    }
    return ran.output;
  }

  /** Returns how many containers a service of {@link #services} has. */
  static int replicas(Value service) {
    Map<String, Value> fields = service.entries();
    return Optional.ofNullable(fields.get("deploy"))
        .map(deploy -> deploy.entries().get("replicas"))
        .or(() -> Optional.ofNullable(fields.get("scale")))
        .map(number -> Integer.parseInt(number.scalar()))
        .orElse(1);
  }

  /**
   * Builds or pulls what is missing, and starts all services as this project.
   *
   * @param progress receives each line of Compose's progress output
   */
  void up(String project, Consumer<String> progress) throws EnvironmentException {
    Ran ran = run(command(project), List.of("up", "--detach", "--build"), progress);
    if (ran.code != 0) {
      String why = ran.complaint();
      boolean taken = why.contains("already in use") || why.contains("already allocated");
      throw new EnvironmentException(
          "Compose cannot start %s: %s%s"
              .formatted(this, why, taken ? "; if it runs already, join it with --project" : ""));
    }
  }

  private List<String> command(String project) throws EnvironmentException {
    List<String> command = new ArrayList<>(program());
    command.addAll(List.of("--project-name", project));
    files.forEach(file -> command.addAll(List.of("--file", file.toAbsolutePath().toString())));
    return command;
  }

  /** Returns the command that runs Compose. */
  static List<String> program() throws EnvironmentException {
    List<String> errors = new ArrayList<>();
    for (List<String> program : PROGRAMS) {
      try {
        if (run(program, List.of("version"), line -> {}).code == 0) {
          return program;
        }
      } catch (EnvironmentException notInstalled) {
        if (Thread.currentThread().isInterrupted()) {
          throw notInstalled;
        }
      }
      errors.add("'" + String.join(" ", program) + "'");
    }
    throw new EnvironmentException(
        "--compose needs Docker Compose, but neither %s works: install docker-compose-plugin or docker-compose"
            .formatted(String.join(" nor ", errors)));
  }

  private record Ran(int code, String output, List<String> errors) {
    /** Returns the last error line, preceded by the previous line if that ends in a colon. */
    String complaint() {
      List<String> lines =
          errors.stream()
              .filter(line -> !line.isEmpty() && !line.startsWith("Encountered errors while"))
              .toList();
      int last = lines.size() - 1;
      if (last < 0) {
        return "exit code " + code;
      }
      boolean introduced = last > 0 && lines.get(last - 1).endsWith(":");
      return String.join(" ", lines.subList(introduced ? last - 1 : last, last + 1));
    }
  }

  private static Ran run(List<String> program, List<String> arguments, Consumer<String> progress)
      throws EnvironmentException {
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    try {
      Path output = Files.createTempFile("ordeal-compose", ".txt");
      try {
        Process process = new ProcessBuilder(command).redirectOutput(output.toFile()).start();
        process.getOutputStream().close();
        List<String> errors = new ArrayList<>();
        try (var reader = process.errorReader(StandardCharsets.UTF_8)) {
          for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            errors.add(line.strip());
            progress.accept(line.strip());
          }
        }
        int code = process.waitFor();
        return new Ran(
            code, new String(Files.readAllBytes(output), StandardCharsets.UTF_8), errors);
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new EnvironmentException("cannot run Compose: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted while Compose was running", e);
    }
  }

  @Override
  public String toString() {
    return String.join(",", files.stream().map(Path::toString).toList());
  }
}
