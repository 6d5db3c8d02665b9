package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.harness.environment.EnvironmentException;
import java.time.Duration;

/**
 * A container engine, and where its containers are reached.
 *
 * @param name its address, as the user gave it; empty for the one that was found on this machine
 * @param host the host on which it publishes ports
 */
record Engine(String name, DockerClient client, String host) {
  static final String LOOPBACK = "127.0.0.1";

  /** Finds the engine of this machine. */
  static Engine find() throws EnvironmentException {
    return new Engine("", DockerEngine.find(), LOOPBACK);
  }

  /**
   * Checks that it answers.
   *
   * @throws EnvironmentException with its name if it does not answer within the limit
   */
  void requireAnswer(Duration limit) throws EnvironmentException {
    try {
      DockerEngine.requireAnswer(client, limit);
    } catch (EnvironmentException e) {
      throw new EnvironmentException(named(e.getMessage()), e);
    }
  }

  /** Returns a message about this engine, with its name if it has one. */
  String named(String message) {
    return name.isEmpty() ? message : name + ": " + message;
  }

  /** Returns the beginning of a command for it. */
  String command() {
    return name.isEmpty() ? "docker" : "docker --host " + name;
  }
}
