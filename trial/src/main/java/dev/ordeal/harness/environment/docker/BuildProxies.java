package dev.ordeal.harness.environment.docker;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The proxies in Docker's {@code config.json}. The command {@code docker} passes them to a build as
 * arguments; the engine does not know them.
 */
record BuildProxies(Path config) {
  private static final List<String> KINDS = List.of("http", "https", "ftp", "all", "no");

  static BuildProxies ofThisUser() {
    String folder = System.getenv("DOCKER_CONFIG");
    return new BuildProxies(
        folder == null || folder.isEmpty()
            ? Path.of(System.getProperty("user.home"), ".docker", "config.json")
            : Path.of(folder, "config.json"));
  }

  /** Returns the arguments for a build by this engine, whose own entry replaces the default one. */
  Map<String, String> arguments(Engine engine) throws EnvironmentException {
    String host =
        engine.name().isEmpty()
            ? Objects.requireNonNullElse(
                System.getenv("DOCKER_HOST"), "unix:///var/run/docker.sock")
            : engine.name();
    JsonNode all = proxies();
    JsonNode proxies = all.path(all.has(host) ? host : "default");
    Map<String, String> arguments = new TreeMap<>();
    for (String kind : KINDS) {
      String value = proxies.path(kind + "Proxy").asText("");
      if (!value.isEmpty()) {
        arguments.put(kind + "_proxy", value);
        arguments.put(kind.toUpperCase(Locale.ROOT) + "_PROXY", value);
      }
    }
    return arguments;
  }

  private JsonNode proxies() throws EnvironmentException {
    try {
      String text = Files.isReadable(config) ? Files.readString(config) : "{}";
      return Json.JSON.readTree(text).path("proxies");
    } catch (IOException e) {
      // Without the cause, which quotes the file: it may hold passwords.
      throw new EnvironmentException(
          "cannot read the proxies for building images: " + config + " must be JSON in UTF-8");
    }
  }
}
