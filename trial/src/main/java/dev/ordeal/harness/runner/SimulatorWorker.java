package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.environment.HarnessId;
import dev.ordeal.harness.environment.WorkDirectory;
import dev.ordeal.harness.runner.WorkerChannel.Message;
import dev.ordeal.harness.target.maven.FetchedLibraries;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.simulator.race.Switch;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Another JVM, which simulates Java programs for this one; {@link WorkerMain} runs there. It starts
 * at the first request, and serves until it is closed or this JVM ends. What it prints goes to
 * standard error.
 */
final class SimulatorWorker implements AutoCloseable {
  /** The exit codes after Ctrl-C and SIGTERM. */
  private static final List<Integer> SIGNALLED = List.of(130, 143);

  /** The exit code with which the simulator ends its JVM if a thread never gives way. */
  private static final int HUNG = 255;

  private final Thread hook = new Thread(this::end, "ordeal-worker-end");
  private final CompletableFuture<Void> printed = new CompletableFuture<>();
  private final List<String> options;
  private Process process;
  private SocketChannel socket;
  private WorkerChannel channel;
  private boolean usedUp;

  SimulatorWorker(List<String> options) {
    this.options = options;
  }

  /**
   * Sends a request and waits for the answer.
   *
   * @param listener hears in the calling thread what happens meanwhile
   * @throws TrialException if the trial gives up, or the JVM ends or does not start
   */
  <T extends Message> T call(Message request, Class<T> answer, TrialListener listener)
      throws TrialException {
    boolean usable = false;
    try {
      if (channel == null) {
        connect();
      }
      channel.send(request);
      Message last = channel.receive();
      while (tell(last, listener)) {
        last = channel.receive();
      }
      if (last instanceof WorkerChannel.Failed failed) {
        usable = !failed.broken();
        throw StartSwitches.within(failed.kind(), failed.message(), failed.switches());
      }
      usable = true;
      return answer.cast(last);
    } catch (IOException e) {
      throw lost(e);
    } finally {
      if (!usable) {
        close();
      }
    }
  }

  private boolean tell(Message message, TrialListener listener) {
    if (message instanceof WorkerChannel.Progressed each) {
      listener.progress(each.progress());
    } else if (message instanceof WorkerChannel.Said each) {
      listener.said(each.line());
    } else if (message instanceof WorkerChannel.Began each) {
      listener.began(each.environmentNanos());
    } else if (message instanceof WorkerChannel.UsedUp) {
      usedUp = true;
    } else {
      return false;
    }
    return true;
  }

  private void connect() throws IOException, TrialException {
    WorkDirectory directory = WorkDirectory.create("worker", HarnessId.own());
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      try {
        server.bind(UnixDomainSocketAddress.of(directory.path().resolve("socket")));
      } catch (SocketException pathTooLong) {
        server.bind(null);
      }
      Path address = ((UnixDomainSocketAddress) server.getLocalAddress()).getPath();
      try {
        start(address, server);
        socket = server.accept();
        channel = new WorkerChannel(socket);
      } finally {
        Files.delete(address);
      }
    } finally {
      directory.delete();
    }
  }

  private synchronized void start(Path address, ServerSocketChannel server)
      throws IOException, TrialException {
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException alreadyEnding) {
      throw interrupted(alreadyEnding);
    }
    try {
      process =
          SimulatorJvm.find()
              .start(
                  Stream.of(
                          options,
                          SimulatorJvm.inheritedOptions(),
                          Debugging.options(),
                          FetchedLibraries.options())
                      .flatMap(List::stream)
                      .toList(),
                  WorkerMain.class,
                  List.of(address.toString(), Long.toString(WorkerMemory.mostGrowth())),
                  streams -> streams.redirectErrorStream(true));
    } catch (IllegalStateException noJdk) {
      throw new TrialException(TrialException.Kind.FAILED, noJdk.getMessage(), noJdk);
    }
    Thread printer = new Thread(() -> print(server), "ordeal-worker-output");
    printer.setDaemon(true);
    printer.start();
  }

  /** Closes the server afterwards, so that a JVM that fails at its start is not awaited. */
  private void print(ServerSocketChannel server) {
    try (server) {
      process.getOutputStream().close();
      process.getInputStream().transferTo(System.err);
    } catch (IOException e) {
      // The JVM is gone.
    }
    printed.complete(null);
  }

  private TrialException lost(IOException e) {
    String why = "cannot use a JVM for the simulation: " + e;
    try {
      if (process != null && process.waitFor(10, TimeUnit.SECONDS)) {
        why = "the JVM that simulates the nodes ended with exit code " + process.exitValue();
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

  boolean hasHung() {
    return hasEndedWith(HUNG);
  }

  boolean isStuckAfterSwitch() {
    return hasEndedWith(Switch.EXIT_STUCK);
  }

  private boolean hasEndedWith(int code) {
    return channel != null && !process.isAlive() && process.exitValue() == code;
  }

  /** Returns whether it runs, and has memory for more trials. */
  boolean canServe() {
    return process != null && process.isAlive() && !usedUp;
  }

  /** Sends SIGTERM and waits. A trial with a directory keeps its history and logs first. */
  private synchronized void end() {
    if (process != null) {
      process.toHandle().destroy(); // Unlike Process.destroy, this leaves its output open.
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
      end();
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IOException | IllegalStateException e) {
      // The hook ends it.
    }
  }
}
