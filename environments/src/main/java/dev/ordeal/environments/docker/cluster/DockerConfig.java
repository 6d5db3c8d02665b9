package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The folder with the settings of the command {@code docker}. */
public record DockerConfig(Path folder) {
  static final String HOST = "DOCKER_HOST";
  static final String CONTEXT = "DOCKER_CONTEXT";
  public static final String FOLDER = "DOCKER_CONFIG";
  private static final String PLUGINS = "cliPluginsExtraDirs";

  /** The context that stands for {@code DOCKER_HOST}, or else for {@link #DEFAULT_ADDRESS}. */
  static final String DEFAULT_CONTEXT = "default";

  static final String DEFAULT_ADDRESS = "unix:///var/run/docker.sock";

  /**
   * An engine that {@code docker context create} has named.
   *
   * @param hasCertificates whether it is reached with TLS
   */
  record Context(String name, String address, boolean hasCertificates) {
    /** Returns whether it is a socket or a plain port of this machine. */
    boolean isLocal() {
      return address.matches("(unix|npipe)://.+")
          || (!hasCertificates && address.matches("tcp://(localhost|127\\.0\\.0\\.1):\\d+"));
    }
  }

  public static DockerConfig ofThisUser() {
    return new DockerConfig(
        variable(FOLDER).map(Path::of).orElse(Path.of(System.getProperty("user.home"), ".docker")));
  }

  /** Returns a variable of the environment; as for Docker, an empty one is not set. */
  static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
  }

  Path file() {
    return folder.resolve("config.json");
  }

  /** Creates a folder with the same settings, for a docker that looks first among these plugins. */
  public void copyTo(Path copy, Path plugins) throws IOException, EnvironmentException {
    ObjectNode settings =
        read(file(), "Docker's settings") instanceof ObjectNode given
            ? given
            : Json.JSON.createObjectNode();
    settings.withArrayProperty(PLUGINS).insert(0, plugins.toString());
    Files.writeString(new DockerConfig(Files.createDirectory(copy)).file(), settings.toString());
    if (Files.isDirectory(folder) && Files.isReadable(folder)) {
      try (Stream<Path> entries = Files.list(folder)) {
        for (Path each : entries.filter(entry -> !entry.equals(file())).toList()) {
          Files.createSymbolicLink(copy.resolve(each.getFileName()), each.toAbsolutePath());
        }
      }
    }
  }

  /**
   * Returns the context that {@code docker} would use; empty for the default one.
   *
   * @throws EnvironmentException if it does not exist
   */
  Optional<Context> context() throws EnvironmentException {
    if (variable(HOST).isPresent()) {
      return Optional.empty();
    }
    String name =
        variable(CONTEXT).isPresent()
            ? variable(CONTEXT).get()
            : read(file(), "Docker's context").path("currentContext").asString("");
    if (name.isEmpty() || name.equals(DEFAULT_CONTEXT)) {
      return Optional.empty();
    }
    String id = Sha256.hex(name);
    String address =
        read(folder.resolve("contexts/meta/" + id + "/meta.json"), "Docker's context")
            .at("/Endpoints/docker/Host")
            .asString("");
    if (address.isEmpty()) {
      throw new EnvironmentException(
          "Docker's context '%s' does not exist in %s: choose one of 'docker context ls'"
              .formatted(name, folder));
    }
    return Optional.of(
        new Context(name, address, Files.exists(folder.resolve("contexts/tls/" + id + "/docker"))));
  }

  /**
   * Reads a file of settings, which may be missing.
   *
   * @param wanted what is looked up in it, for the error
   */
  static JsonNode read(Path file, String wanted) throws EnvironmentException {
    try {
      return Json.checked(
          () -> Json.JSON.readTree(Files.isReadable(file) ? Files.readString(file) : "{}"));
    } catch (IOException e) {
      // Without the cause, which quotes the file: it may hold passwords.
      throw new EnvironmentException(
          "cannot read %s: %s must be JSON in UTF-8".formatted(wanted, file));
    }
  }
}
