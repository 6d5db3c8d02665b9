package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Threads;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the socket of an engine on another machine available on this one, by the program {@code
 * ssh} and its configuration.
 *
 * <p>The tunnel ends with this JVM, even if that is killed: the command at its other end reads from
 * here until there is nobody to read from.
 */
final class SshTunnel {
  private static final String SOCKET = "/var/run/docker.sock";
  private static final String OPEN = "open";

  /** Ctrl-C must not end the tunnel, by which the containers are still to be removed. */
  private static final String SCRIPT = "trap '' INT HUP; ssh \"$@\"; rm -r \"$0\"";

  private SshTunnel() {}

  /**
   * Opens a tunnel.
   *
   * @return the address of the socket on this machine
   * @throws EnvironmentException with what {@code ssh} said, if it fails
   */
  static URI open(URI engine) throws EnvironmentException {
    try {
      Path directory = Files.createTempDirectory("ordeal-ssh");
      Path socket = directory.resolve("engine");
      Process process = new ProcessBuilder(command(engine, directory, socket)).start();
      if (!OPEN.equals(process.inputReader(StandardCharsets.UTF_8).readLine())) {
        String said =
            process.errorReader(StandardCharsets.UTF_8).lines().reduce((a, b) -> b).orElse("");
        throw new EnvironmentException(engine + ": ssh cannot connect: " + said);
      }
      keep(process);
      return URI.create("unix://" + socket);
    } catch (IOException e) {
      throw new EnvironmentException(engine + ": ssh cannot be run: " + e.getMessage(), e);
    }
  }

  private static List<String> command(URI engine, Path directory, Path socket) {
    String path = engine.getPath().isEmpty() ? SOCKET : engine.getPath();
    List<String> command =
        new ArrayList<>(
            List.of("sh", "-c", SCRIPT, directory.toString(), "-L", socket + ":" + path));
    for (String option :
        List.of("BatchMode=yes", "ExitOnForwardFailure=yes", "ServerAliveInterval=10")) {
      command.addAll(List.of("-o", option));
    }
    if (engine.getPort() > 0) {
      command.addAll(List.of("-p", Integer.toString(engine.getPort())));
    }
    String user = engine.getUserInfo() == null ? "" : engine.getUserInfo() + "@";
    command.addAll(List.of(user + engine.getHost(), "echo " + OPEN + "; cat"));
    return command;
  }

  /** Keeps a reference to the process, whose standard input is closed when it is collected. */
  private static void keep(Process process) {
    Threads.startDaemon(
        "ordeal-ssh",
        () -> {
          try {
            process.waitFor();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
