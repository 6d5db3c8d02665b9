package dev.ordeal.environments.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.history.text.Resources;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/**
 * Watches real processes for the same events that simulated programs report. The library {@code
 * events.c} reports each event, and blocks its thread until the listener returns.
 */
public final class NodeEvents implements AutoCloseable {
  private static final Log LOG = Log.of(NodeEvents.class);
  private static final String SOURCE = "events.c";
  private static final String LIBRARY = "events.so";

  /** Receives events, concurrently from many threads. */
  public interface Listener {
    /** Handles an event. The node's thread stays blocked until this method returns. */
    void happened(ProgramEvent event) throws InterruptedException;

    /** Returns whether a fault is about to land at an event of this node. */
    boolean holds(String node);
  }

  private final WorkDirectory directory;
  private final Set<ProgramEvent.Kind> kinds;
  private final Listener listener;
  private boolean commitsNames;
  private final List<ServerSocketChannel> sockets = new ArrayList<>();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Threads.daemons("ordeal-events"));

  private NodeEvents(WorkDirectory directory, Set<ProgramEvent.Kind> kinds, Listener listener) {
    this.directory = directory;
    this.kinds = kinds;
    this.listener = listener;
  }

  /**
   * Begins to listen. The subject of a {@code CONNECT} is empty, and that of a {@code SEND} has at
   * most 15 characters.
   *
   * @throws EnvironmentException if this machine has no C compiler
   */
  public static NodeEvents open(List<String> nodes, Set<ProgramEvent.Kind> kinds, Listener listener)
      throws EnvironmentException {
    NodeEvents events;
    try {
      events = new NodeEvents(WorkDirectory.create("events", HarnessId.own()), kinds, listener);
    } catch (IOException e) {
      throw new EnvironmentException("cannot watch the nodes: " + e.getMessage(), e);
    }
    try {
      events.compile();
      share(events.directory(), "rwx--x--x");
      share(events.directory().resolve(LIBRARY), "rwxr-xr-x");
      for (String node : nodes) {
        events.listen(node);
      }
      return events;
    } catch (IOException e) {
      events.close();
      throw EnvironmentException.refusal(
          "watching real processes needs Linux with glibc and cc (%s)".formatted(e.getMessage()),
          e);
    }
  }

  private void compile() throws IOException {
    Files.writeString(directory.path().resolve(SOURCE), Resources.text(HarnessId.class, SOURCE));
    ProcessBuilder compiler =
        new ProcessBuilder("cc", "-shared", "-fPIC", "-o", LIBRARY, SOURCE, "-ldl")
            .directory(directory.path().toFile());
    CommandResult.of(compiler, Duration.ofMinutes(2)).linesOrThrow();
  }

  /** A node may run as another user, as PostgreSQL does. */
  private static void share(Path file, String permissions) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  private Path socket(String node) {
    return directory.path().resolve(node + ".socket");
  }

  private void listen(String node) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    sockets.add(server);
    server.bind(UnixDomainSocketAddress.of(socket(node)));
    share(socket(node), "rw--w--w-");
    threads.execute(() -> {
      try {
        while (true) {
          SocketChannel call = server.accept();
          threads.execute(() -> answer(node, call));
        }
      } catch (IOException | RejectedExecutionException closed) {
        LOG.debug("no more events of {}", node);
      }
    });
  }

  private void answer(String node, SocketChannel call) {
    try (call) {
      String[] words =
          new String(Channels.newInputStream(call).readAllBytes(), UTF_8).split(" ", 3);
      if (words.length < 3) {
        return; // The process was killed while sending the event.
      }
      ProgramEvent.Kind kind = ProgramEvent.Kind.valueOf(words[1]);
      List<String> subjects =
          kind == ProgramEvent.Kind.LOG ? words[2].lines().toList() : List.of(words[2]);
      for (String subject : subjects) {
        listener.happened(new ProgramEvent(node, words[0].equals("after"), kind, subject));
      }
    } catch (IOException e) {
      LOG.debug("an event of " + node + " was cut short", e);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Makes nodes that start after this call commit renames and deletions to disk at once. */
  public void commitNames() {
    commitsNames = true;
  }

  /** Returns the directory that the nodes must see under the same name. */
  public Path directory() {
    return directory.path();
  }

  /** Adds the environment variables that make a process report its events. */
  public void addTo(Map<String, String> variables, String node) {
    String library = directory.path().resolve(LIBRARY).toString();
    variables.merge("LD_PRELOAD", library, (other, own) -> other + ":" + own);
    if (commitsNames) {
      variables.put("ORDEAL_COMMIT_NAMES", "yes");
    }
    variables.put("ORDEAL_EVENTS", socket(node).toString());
    variables.put(
        "ORDEAL_EVENT_KINDS", kinds.stream().map(Enum::name).collect(Collectors.joining(" ")));
  }

  /** Returns whether a fault is about to land at an event of this node. */
  public boolean holds(String node) {
    return listener.holds(node);
  }

  /** Releases all blocked threads, and removes the library. */
  @Override
  public void close() throws EnvironmentException {
    threads.shutdownNow();
    for (ServerSocketChannel socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        LOG.debug("cannot close a socket for events", e);
      }
    }
    WorkDirectory.deleteIfPresent(directory);
  }
}
