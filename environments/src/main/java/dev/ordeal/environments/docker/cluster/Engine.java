package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.EnvironmentException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;

/**
 * A container engine, and where its containers are reached.
 *
 * @param name its address, as the user gave it; empty for the one that was found on this machine
 * @param host the host on which it publishes ports
 * @param endpoint how other programs reach it, if it was found on this machine
 */
public record Engine(
    String name, DockerClient client, String host, Optional<EngineEndpoint> endpoint) {
  public static final String LOOPBACK = "127.0.0.1";

  /** An engine that the user has named, or whose client the user has given. */
  public Engine(String name, DockerClient client, String host) {
    this(name, client, host, Optional.empty());
  }

  /**
   * Checks that it answers.
   *
   * @throws EnvironmentException with its name if it does not answer within the limit
   */
  public void requireAnswer(Duration limit) throws EnvironmentException {
    try {
      DockerEngine.requireAnswer(client, limit);
    } catch (EnvironmentException e) {
      throw new EnvironmentException(named(e.getMessage()), e);
    }
  }

  /**
   * Returns the only address on which it should publish ports. An engine of this machine that is
   * reached through a gateway, as from a container, does not own the address of {@link #host}.
   */
  Optional<String> publishingAddress() {
    if (name.isEmpty()) {
      return Optional.of(host).filter(LOOPBACK::equals);
    }
    try {
      return Optional.of(InetAddress.getByName(host).getHostAddress());
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(named("cannot look up " + host), e);
    }
  }

  /** Returns a message about this engine, with its name if it has one. */
  public String named(String message) {
    return name.isEmpty() ? message : name + ": " + message;
  }

  /** Returns the beginning of a command for it. */
  String command() {
    String address =
        endpoint.filter(each -> !each.isDockersChoice()).map(EngineEndpoint::address).orElse(name);
    return address.isEmpty() ? "docker" : "docker --host " + address;
  }
}
