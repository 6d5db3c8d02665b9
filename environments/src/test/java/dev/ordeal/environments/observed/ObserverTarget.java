package dev.ordeal.environments.observed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Nodes that tell what a fault does to them: {@code observer.pl}. */
public final class ObserverTarget implements Target {
  /** Sends and receives beats, and tells which arrived. */
  static final String LINKS = "links";

  /** Writes files, and tells what became of them. */
  static final String FILES = "files";

  private static final String BEATS = "beats";
  private static final String SCRIPT = "observer.pl";

  /** The number of the system call clock_gettime. */
  private static final String CLOCK =
      System.getProperty("os.arch").equals("aarch64") ? "113" : "228";

  private final String version;
  private final Map<String, ClientView> views;

  /** Creates the target, with no view of any cluster yet. */
  public ObserverTarget() {
    this("1", new ConcurrentHashMap<>());
  }

  private ObserverTarget(String version, Map<String, ClientView> views) {
    this.version = version;
    this.views = views;
  }

  /** Returns where the clients beside each node find all nodes, once such a client was made. */
  Map<String, ClientView> views() {
    return views;
  }

  @Override
  public String name() {
    return "observer";
  }

  @Override
  public String description() {
    return "nodes that tell what a fault does to them";
  }

  @Override
  public List<Port> ports() {
    return List.of(
        new Port(FILES, 7411, Port.Role.CLIENT),
        new Port(LINKS, 7412, Port.Role.CLIENT),
        new Port(BEATS, 7413, Port.Role.PEER));
  }

  @Override
  public Image image() {
    return new Image("ordeal/observer:test", "FROM debian:bookworm-slim\n", Map.of());
  }

  @Override
  public List<String> programs() {
    return List.of(LINKS, FILES);
  }

  @Override
  public Launch launch(NodeView view) {
    // A container drops packets. A local link carries only TCP, as that is what a proxy can
    // forward.
    String protocol = view.world() == NodeView.World.LOCAL ? "tcp" : "udp";
    StringBuilder config = new StringBuilder();
    config.append("node %s%nclock %s%nversion %s%n".formatted(view.node(), CLOCK, version));
    config.append("protocol %s%nbind %s%n".formatted(protocol, view.bind(FILES).host()));
    ports().forEach(port -> config.append("%s %d%n".formatted(port.name(), port.number())));
    for (String peer : view.nodes()) {
      if (!peer.equals(view.node())) {
        HostPort beats = view.dial(peer, BEATS);
        config.append("peer %s %s %d%n".formatted(peer, beats.host(), beats.port()));
      }
    }
    String directory = view.configDirectory();
    return Launch.together(
            view, program(LINKS, directory), program(FILES, directory, view.dataDirectory()))
        .file(SCRIPT, script())
        .file("conf", config.toString());
  }

  private static Launch.Program program(String role, String directory, String... more) {
    List<String> command =
        new ArrayList<>(List.of("perl", directory + "/" + SCRIPT, role, directory + "/conf"));
    command.addAll(List.of(more));
    return new Launch.Program(role, command);
  }

  private static String script() {
    try (InputStream in = ObserverTarget.class.getResourceAsStream(SCRIPT)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<Target> upgraded() {
    return version.equals("1") ? Optional.of(new ObserverTarget("2", views)) : Optional.empty();
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return CompletableFuture.supplyAsync(
        () ->
            List.of(LINKS, FILES).stream()
                .allMatch(port -> Answer.to("WHO", view.address(port)).isGiven()),
        Thread::startVirtualThread);
  }

  @Override
  public Client client(int process, ClientView view) {
    views.put(view.node(), view);
    return new Client() {
      @Override
      public CompletionStage<Completion> invoke(Operation operation) {
        throw new UnsupportedOperationException("observers are asked directly");
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public Set<String> functions() {
    return Set.of();
  }
}
