package dev.ordeal.environments.docker.cluster;

import java.util.Map;
import java.util.Optional;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * How other programs reach the engine that was found on this machine.
 *
 * @param address its address, as in {@code DOCKER_HOST}
 * @param certificates the folder with the certificates, if it is reached with TLS
 * @param isDockersChoice whether the command {@code docker} uses it without being told
 * @param transport how Ordeal's own client reaches it
 */
public record EngineEndpoint(
    String address,
    Optional<String> certificates,
    boolean isDockersChoice,
    TransportConfig transport) {

  /**
   * Returns the variables with which Docker and Compose use this engine, whatever else is
   * configured. An unused one is empty, because Compose would take a missing one from {@code .env}.
   */
  public Map<String, String> variables() {
    return Map.of(
        DockerConfig.HOST,
        address,
        DockerConfig.CONTEXT,
        DockerConfig.DEFAULT_CONTEXT,
        "DOCKER_TLS",
        "",
        "DOCKER_TLS_VERIFY",
        certificates.isPresent() ? "1" : "",
        "DOCKER_CERT_PATH",
        certificates.orElse(""));
  }
}
