package dev.ordeal.harness.target.paxos;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.PartitionedTarget;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.harness.target.paxos.sim.EventualMapping;
import dev.ordeal.harness.target.paxos.sim.NodeChange;
import dev.ordeal.harness.target.paxos.sim.NodeTraces;
import dev.ordeal.harness.target.paxos.sim.SimulatedPaxos;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.ClockFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Skew;
import dev.ordeal.targetapi.installed.Version;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Multi-Paxos key-value store of Ordeal.
 *
 * <p>Its nodes run in storage mode {@code writeback}, where a killed process loses its unforced
 * writes. So a kill has the effect of a power loss.
 */
public final class PaxosTarget implements JoiningTarget, PartitionedTarget, SearchableTarget {

  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private static final String CLIENT = "client";
  private static final String PEER = "peer";
  private static final List<Port> PORTS =
      List.of(new Port(CLIENT, 7001, Port.Role.CLIENT), new Port(PEER, 7002, Port.Role.PEER));

  private static final String CONFIG = "node.json";

  private static final String IMAGE = "ordeal/paxos:latest";

  /** The path of the jar in the build context of the Dockerfile. */
  private static final String CONTEXT_JAR = "target/" + NodeJar.NAME;

  private static final int HEAP_MEGABYTES = 192;

  private static final Duration PROBE = Duration.ofSeconds(1);
  private static final Duration CONNECT = Duration.ofSeconds(2);

  /** Shared by all clients; created on first use, because it starts a thread. */
  private static final class Http {
    private static final HttpClient CLIENT =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECT)
            .build();
  }

  private final PaxosSettings layout;

  /** The store with its default layout: 8 partitions, each on 3 nodes. */
  public PaxosTarget() {
    this(new PaxosSettings());
  }

  private PaxosTarget(PaxosSettings layout) {
    this.layout = layout;
  }

  @Override
  public String name() {
    return "paxos";
  }

  @Override
  public String description() {
    return "Ordeal's own Multi-Paxos key-value store, sharded by consistent hashing";
  }

  @Override
  public Set<String> functions() {
    Set<String> functions = new TreeSet<>(Set.of("read", "write", "cas", "delete"));
    if (layout.format() == SimulatedPaxos.NEWEST_FORMAT) {
      functions.addAll(List.of("get", "txn", BankClient.TRANSFER));
      functions.addAll(NodeChange.FUNCTIONS);
      functions.addAll(EventualMapping.FUNCTIONS);
    }
    return functions;
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.LOCAL, NodeView.World.CONTAINER);
  }

  @Override
  public List<Port> ports() {
    return PORTS;
  }

  @Override
  public Optional<String> metricsPort() {
    return Optional.of(CLIENT);
  }

  @Override
  public Image image() {
    if (NodeJar.find().isEmpty()) {
      return JavaImage.of(IMAGE, NodeJar.ofThisProgram());
    }
    Path jar = NodeJar.locate();
    try {
      String dockerfile = Files.readString(NodeJar.dockerfile(jar));
      return new Image(IMAGE, dockerfile, Map.of(CONTEXT_JAR, jar));
    } catch (IOException e) {
      throw new UncheckedIOException("the Dockerfile of target paxos cannot be read", e);
    }
  }

  @Override
  public Launch launch(NodeView view) {
    JavaProgram node =
        JavaProgram.of(NodeJar.classPath(view.world()), NodeJar.MAIN)
            .heap(HEAP_MEGABYTES)
            .arguments("--config", view.configDirectory() + "/" + CONFIG);
    Launch launch = Launch.of(node.command(view)).file(CONFIG, config(view));
    return layout.trace() ? launch.logFile(trace(view)) : launch;
  }

  /** Outside of the data directory, because the trace must survive a wipe. */
  private static String trace(NodeView view) {
    return view.configDirectory() + "/" + NodeTraces.NAME;
  }

  private String config(NodeView view) {
    Map<String, Object> config = new LinkedHashMap<>();
    config.put("cluster", view.cluster());
    config.put("node", view.node());
    config.put("client", address(view.bind(CLIENT)));
    config.put("peer", address(view.bind(PEER)));
    config.put("members", view.nodes());
    Map<String, String> peers = new LinkedHashMap<>();
    for (String peer : view.nodes()) {
      if (!peer.equals(view.node())) {
        peers.put(peer, view.dial(peer, PEER).toString());
      }
    }
    config.put("peers", peers);
    // Nodes warn without a secret, although a trial has nothing to protect.
    config.put("secret", "only for the trial " + view.cluster());
    config.put("dataDirectory", view.dataDirectory());
    if (layout.trace()) {
      config.put("trace", trace(view));
    }
    config.put("storage", "writeback");
    config.put("format", layout.format());
    config.put("partitions", layout.partitions());
    config.put("replicas", Math.min(layout.replicas(), view.nodes().size()));
    if (layout.format() != SimulatedPaxos.NEWEST_FORMAT) {
      config.put("tags", true);
    }
    // Nodes of an older version do not know these fields.
    if (layout.settings().changes().containsKey("reads")) {
      config.put("reads", layout.reads());
    }
    if (layout.format() == SimulatedPaxos.NEWEST_FORMAT) {
      config.put("rejoinEmpty", true);
    }
    if (layout.readsByLease()) {
      config.put("clockDriftPercent", layout.drift());
    }
    if (layout.settings().changes().containsKey("stamps")) {
      config.put("stamps", layout.stamps());
    }
    layout.plant().ifPresent(plant -> config.put("plant", plant));
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(config) + "\n";
  }

  private static Map<String, Object> address(HostPort address) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("host", address.host());
    json.put("port", address.port());
    return json;
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return ask(view, "/health").thenApply(answer -> answer.path("ready").asBoolean(false));
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return ask(view, "/status")
        .thenApply(answer -> {
          Map<String, String> leaders = new LinkedHashMap<>();
          answer
              .path("leaders")
              .properties()
              .forEach(group -> leaders.put(group.getKey(), group.getValue().asString("")));
          return leaders;
        });
  }

  private CompletionStage<JsonNode> ask(ClientView view, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + view.address(CLIENT) + path))
            .timeout(PROBE)
            .build();
    return Http.CLIENT
        .sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
        .thenApply(response -> JSON.readTree(response.body()));
  }

  @Override
  public Client client(int process, ClientView view) {
    return client("process-" + process, view);
  }

  Client client(String id, ClientView view) {
    HostPort own = view.address(CLIENT);
    return new PaxosClient(
        Http.CLIENT, id, layout.clientsKnowRing() ? leaderFinder(view)::nodeFor : key -> own);
  }

  /** Creates the leader finder of a client that knows the ring. */
  LeaderFinder leaderFinder(ClientView view) {
    return new LeaderFinder(
        view.nodes(),
        layout.partitions(),
        node -> view.address(node, CLIENT),
        node -> ask(new ClientView(node, view.workload(), view.addresses()), "/status"));
  }

  @Override
  public Client executing(String workload, Client client) {
    return workload.equals(BankClient.WORKLOAD) ? new BankClient(client) : client;
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<List<String>> groups(List<String> nodes) {
    return SimulatedPaxos.groups(nodes, layout.partitions(), layout.replicas());
  }

  @Override
  public Optional<SimulatedTarget> simulated() {
    return layout.simulatesProgram()
        ? Optional.empty()
        : Optional.of(
            new SimulatedPaxos(
                    layout.partitions(), layout.replicas(), layout.plant(), layout.format())
                .reading(layout.reads(), layout.drift())
                .stamping(layout.stamps()));
  }

  @Override
  public List<Violation> examine(Path logs) throws IOException {
    return NodeTraces.examine(logs);
  }

  /** Also makes the settings that the bug needs, unless they were chosen already. */
  @Override
  public Target planted(String bug) {
    Map<String, Object> settings = new LinkedHashMap<>(SimulatedPaxos.settingsFor(bug));
    settings.keySet().removeAll(settings().changes().keySet());
    settings.put("plant", bug);
    return with(settings);
  }

  /**
   * A node can leave or rejoin only with epochs, which the older format lacks. Leases rely on
   * clocks that drift no more than they allow for.
   */
  @Override
  public Optional<String> refusal(Fault fault) {
    Set<Capability> needs = fault.needs();
    if (!changesMembers()
        && (needs.contains(Capability.LEAVE) || needs.contains(Capability.WIPE))) {
      return Optional.of(
          "nodes of format %s cannot change their members, which '%s' needs: use format=%s"
              .formatted(layout.format(), fault.family(), SimulatedPaxos.NEWEST_FORMAT));
    }
    if (!layout.readsByLease() || !(fault instanceof ClockFault clock)) {
      return Optional.empty();
    }
    boolean survives =
        clock.kinds().stream()
            .allMatch(kind ->
                kind == Skew.Kind.JUMP
                    || kind == Skew.Kind.WALL
                    || (kind == Skew.Kind.DRIFT && layout.drift() > ClockFault.DRIFT_PERCENT_MAX));
    return survives
        ? Optional.empty()
        : Optional.of(
            "leases trust the clocks: with reads=lease, use clock:jump, or clock:drift with"
                + " drift=%s or more".formatted(ClockFault.DRIFT_PERCENT_MAX + 1));
  }

  @Override
  public List<PlantedBug> plants() {
    return SimulatedPaxos.plants();
  }

  @Override
  public Settings settings() {
    return layout.settings();
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of();
  }

  @Override
  public boolean servesWithMajority() {
    return true;
  }

  @Override
  public List<Target> simpler() {
    return layout.simpler().stream().map(this::with).toList();
  }

  @Override
  public Target with(Settings chosen) {
    return new PaxosTarget(new PaxosSettings(chosen));
  }

  @Override
  public Optional<Target> upgraded() {
    return layout.upgraded().map(this::with);
  }

  @Override
  public boolean changesMembers() {
    return layout.format() == SimulatedPaxos.NEWEST_FORMAT;
  }

  @Override
  public CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + view.address(CLIENT) + "/v1/ring"))
            .timeout(PROBE.multipliedBy(2))
            .header("Ordeal-Client", "nemesis")
            .header("Ordeal-Request", Long.toString(number))
            .PUT(HttpRequest.BodyPublishers.ofString(JSON.valueToTree(members).toString()))
            .build();
    return Http.CLIENT
        .sendAsync(request, HttpResponse.BodyHandlers.discarding())
        .thenApply(response -> response.statusCode() == 200);
  }

  @Override
  public CompletionStage<Map<String, Set<String>>> members(ClientView view) {
    return ask(view, "/status")
        .thenApply(answer -> {
          Map<String, Set<String>> members = new TreeMap<>();
          answer
              .path("ring")
              .path("placement")
              .propertyNames()
              .forEach(group -> members.put(group, new TreeSet<>()));
          for (JsonNode group : answer.path("groups")) {
            if (group.path("role").asString("").equals("leading")) {
              Set<String> led = members.get(group.path("partition").asString(""));
              group.path("members").forEach(each -> led.add(each.asString("")));
            }
          }
          return members;
        });
  }

  @Override
  public String version() {
    return Version.ofThisBuild();
  }

  @Override
  public Target joining() {
    return new JoinedPaxos(this);
  }
}
