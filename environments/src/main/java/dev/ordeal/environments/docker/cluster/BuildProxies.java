package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * The proxies in Docker's {@code config.json}. The command {@code docker} passes them to a build as
 * arguments; the engine does not know them.
 */
public record BuildProxies(Path config) {
  private static final List<String> KINDS = List.of("http", "https", "ftp", "all", "no");

  public static BuildProxies ofThisUser() {
    return new BuildProxies(DockerConfig.ofThisUser().file());
  }

  /** Returns the arguments for a build by this engine, whose own entry replaces the default one. */
  Map<String, String> arguments(Engine engine) throws EnvironmentException {
    String host = engine.endpoint().map(EngineEndpoint::address).orElse(engine.name());
    JsonNode all = DockerConfig.read(config, "the proxies for building images").path("proxies");
    JsonNode proxies = all.path(all.has(host) ? host : "default");
    Map<String, String> arguments = new TreeMap<>();
    for (String kind : KINDS) {
      String value = proxies.path(kind + "Proxy").asString("");
      if (!value.isEmpty()) {
        arguments.put(kind + "_proxy", value);
        arguments.put(kind.toUpperCase(Locale.ROOT) + "_PROXY", value);
      }
    }
    return arguments;
  }
}
