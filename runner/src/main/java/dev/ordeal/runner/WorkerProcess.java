package dev.ordeal.runner;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.worker.WorkerContainer;
import dev.ordeal.environments.simulated.worker.WorkerEngine;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.TrialException;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.targetapi.maven.FetchedLibraries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The JVM of a {@link SimulatorWorker}, on this machine or in a container. It runs until it is
 * closed or this JVM ends. What it prints goes to standard error.
 */
final class WorkerProcess implements AutoCloseable {
  /** The exit codes after Ctrl-C and SIGTERM. */
  private static final List<Integer> SIGNALLED = List.of(130, 143);

  /** The exit code after SIGKILL, which the kernel sends if memory runs out. */
  private static final int KILLED = 137;

  /** The exit code of {@code docker run} if the engine refuses. */
  private static final int NOT_CREATED = 125;

  private final ShutdownHook hook = new ShutdownHook(this::end);
  private final CompletableFuture<Void> printed = new CompletableFuture<>();
  private final List<String> options;
  private Process process;
  private SocketChannel socket;
  private WorkerChannel channel;
  private Optional<WorkerContainer> container = Optional.empty();
  private Optional<ServerSocketChannel> debuggers = Optional.empty();

  WorkerProcess(List<String> options) {
    this.options = options;
  }

  /** Starts the JVM at the first call. */
  WorkerChannel channel() throws IOException, TrialException {
    if (channel == null) {
      connect();
    }
    return channel;
  }

  /** Returns whether it runs in a container that lacks one of these files. */
  boolean lacks(List<Path> files) throws EnvironmentException {
    return container.isPresent() && !container.get().shows(files);
  }

  boolean cannotWrite(Path run) throws EnvironmentException {
    return container.isPresent() && !container.get().canWrite(run);
  }

  private void connect() throws IOException, TrialException {
    Optional<WorkerEngine> engine = preparedEngine();
    WorkDirectory directory = WorkDirectory.create("worker", HarnessId.own());
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      try {
        server.bind(UnixDomainSocketAddress.of(directory.path().resolve("socket")));
      } catch (SocketException pathTooLong) {
        server.bind(null);
      }
      Path address = ((UnixDomainSocketAddress) server.getLocalAddress()).getPath();
      try {
        start(engine, address, server);
        socket = server.accept();
        WorkerChannel opened = new WorkerChannel(socket);
        opened.receive(); // Ready
        channel = opened;
      } finally {
        Files.delete(address);
      }
    } finally {
      directory.delete();
    }
  }

  private static Optional<WorkerEngine> preparedEngine() throws TrialException {
    try {
      return WorkerHost.prepare();
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    }
  }

  private synchronized void start(
      Optional<WorkerEngine> engine, Path address, ServerSocketChannel server)
      throws IOException, TrialException {
    try {
      hook.install();
    } catch (IllegalStateException alreadyEnding) {
      throw interrupted(alreadyEnding);
    }
    try {
      if (engine.isPresent()) {
        startContainer(engine.get(), address);
      } else {
        process =
            SimulatorJvm.find()
                .start(
                    allOptions(Debugging.port()),
                    WorkerMain.class,
                    arguments(address),
                    streams -> streams.redirectErrorStream(true));
        process.getOutputStream().close();
      }
    } catch (IllegalStateException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    }
    Threads.startDaemon("ordeal-worker-output", () -> print(server));
  }

  private void startContainer(WorkerEngine engine, Path address) throws IOException {
    debuggers = Debugging.listen();
    container =
        Optional.of(
            new WorkerContainer(
                engine,
                allOptions(debuggers.map(server -> server.socket().getLocalPort())),
                WorkerMain.class,
                arguments(WorkerContainer.SOCKET),
                address));
    process = container.get().process();
    debuggers.ifPresent(container.get()::forward);
  }

  private List<String> allOptions(Optional<Integer> debugPort) {
    return Stream.of(
            options,
            SimulatorJvm.inheritedOptions(),
            Debugging.options(debugPort),
            FetchedLibraries.options())
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> arguments(Path address) {
    return List.of(address.toString(), Long.toString(WorkerMemory.mostGrowth()));
  }

  /** Closes the server afterwards, so that a JVM that fails at its start is not awaited. */
  private void print(ServerSocketChannel server) {
    try (server) {
      (container.isPresent() ? process.getErrorStream() : process.getInputStream())
          .transferTo(System.err);
    } catch (IOException e) {
      // The JVM is gone.
    }
    printed.complete(null);
  }

  /** Explains why the channel has failed. */
  TrialException lost(IOException e) {
    String why = "cannot use a JVM for the simulation: " + e;
    try {
      if (process != null && process.waitFor(10, TimeUnit.SECONDS)) {
        why =
            "the JVM that simulates the nodes ended with exit code "
                + process.exitValue()
                + (container.isPresent() ? adviceForContainer() : "");
        if (SIGNALLED.contains(process.exitValue())) {
          return interrupted(e);
        }
      }
    } catch (InterruptedException again) {
      Thread.currentThread().interrupt();
    }
    return Thread.currentThread().isInterrupted()
        ? interrupted(e)
        : new TrialException(TrialException.Kind.FAILED, why, e);
  }

  private static TrialException interrupted(Exception cause) {
    return new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", cause);
  }

  private String adviceForContainer() {
    return switch (process.exitValue()) {
      case KILLED -> ": give Docker more memory, or use fewer threads";
      case NOT_CREATED ->
          ": Docker must be able to mount your project and home folder; or use Linux with JDK 25";
      default -> "";
    };
  }

  boolean hasEndedWith(int code) {
    return channel != null && !process.isAlive() && process.exitValue() == code;
  }

  boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Sends SIGTERM and waits. A trial with a directory keeps its history and logs first. */
  private synchronized void end() {
    if (process != null) {
      // Unlike Process.destroy, these leave its output open.
      container.ifPresentOrElse(WorkerContainer::stop, process.toHandle()::destroy);
      process.onExit().join();
      printed.completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
      deleteItsNodes();
    }
  }

  /** A JVM that ends in the middle of a search's trial leaves the files of its nodes. */
  private void deleteItsNodes() {
    try {
      for (WorkDirectory each : WorkDirectory.all()) {
        if (each.owner()
            .filter(owner -> owner.pid() == process.pid() && owner.isDead())
            .isPresent()) {
          each.delete();
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // Any remaining files are removed by "ordeal clean".
    }
  }

  /** Ends the JVM and waits for that. */
  @Override
  public void close() {
    try {
      if (socket != null) {
        socket.close();
      }
      if (debuggers.isPresent()) {
        debuggers.get().close();
      }
      end();
      hook.close();
    } catch (IOException e) {
      // The hook ends it.
    }
  }
}
