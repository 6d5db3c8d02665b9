package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.history.text.Resources;
import dev.ordeal.simulator.AgentJar;
import dev.ordeal.simulator.SimulatorJvm;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A worker's container. Sockets do not cross a Mac's mounts, and the container has no network, so
 * the worker's socket and the debugger's port are relayed over the standard streams of {@code
 * docker}.
 */
public final class WorkerContainer {
  /** Where the worker finds its launcher. */
  public static final Path SOCKET = WorkerEngine.TEMPORARY.resolve("socket");

  private static final String AGENT = "ordeal-agent.jar";

  /** Longer than {@code worker.sh} waits before it kills the worker. */
  private static final int STOP_SECONDS = 30;

  private final WorkerMounts mounts = WorkerMounts.ofThisJvm();
  private final WorkDirectory folder;
  private final Process process;

  /** Starts a simulating JVM, and relays its {@link #SOCKET} to the launcher's. */
  public WorkerContainer(
      WorkerEngine engine,
      List<String> options,
      Class<?> main,
      List<String> arguments,
      Path launcher)
      throws IOException {
    folder = WorkDirectory.createInCache("worker");
    try {
      Path agent = folder.path().resolve(AGENT);
      AgentJar.write(agent);
      List<String> command =
          new ArrayList<>(
              List.of(
                  "bash",
                  "-c",
                  Resources.text(WorkerContainer.class, "worker.sh"),
                  "worker",
                  agent.toString(),
                  SOCKET.toString()));
      command.addAll(
          new SimulatorJvm(Path.of("java"))
              .command(
                  SOCKET.resolveSibling(AGENT),
                  Stream.concat(options.stream(), WorkerEngine.javaOptions().stream()).toList(),
                  main,
                  arguments));
      ProcessBuilder docker = engine.container(folder, mounts, command);
      SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(launcher));
      process = docker.start();
      StreamRelay.start(socket, process);
    } catch (IOException e) {
      folder.delete();
      throw e;
    }
  }

  /**
   * Returns Docker's client. It has the worker's exit code, and its standard error has all of the
   * worker's output.
   */
  public Process process() {
    return process;
  }

  /** Returns whether it has these files, and throws if no container could. */
  public boolean shows(List<Path> files) throws EnvironmentException {
    return mounts.shows(files);
  }

  public boolean canWrite(Path run) throws EnvironmentException {
    return mounts.canWrite(run);
  }

  /** Relays each connection to the same port in the container, until the server is closed. */
  public void forward(ServerSocketChannel server) {
    List<String> relay =
        List.of(
            "exec",
            "--interactive",
            folder.path().getFileName().toString(),
            "socat",
            "STDIO",
            "TCP:127.0.0.1:" + server.socket().getLocalPort() + ",nodelay,retry=30");
    StreamRelay.inThread(() -> {
      while (server.isOpen()) {
        StreamRelay.start(
            server.accept().setOption(StandardSocketOptions.TCP_NODELAY, true),
            DockerCommand.of(relay).redirectError(ProcessBuilder.Redirect.DISCARD).start());
      }
    });
  }

  /** Ends the worker with SIGTERM, and waits for that. */
  public void stop() {
    StreamRelay.inThread(process.getOutputStream()::close);
    process.onExit().completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS).join();
    process.toHandle().destroyForcibly();
    try {
      folder.delete();
    } catch (IOException e) {
      // "ordeal clean" removes it.
    }
  }
}
