package dev.ordeal.targetapi.stdio;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A user's program in any language that speaks the protocol of Maelstrom.
 *
 * @param settings the program, and the network between the nodes
 */
public record StdioTarget(Settings settings) implements Target, MessageProgram {
  /** The name on the command line. */
  public static final String NAME = "stdio";

  private static final String UNSET = "none";
  private static final int LATENCY_MAX_MILLIS = 60_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final Setting<String> NODE =
      new Setting<>("node", ValueType.text("PROGRAM"), UNSET, "Program of a node, with arguments");

  private static final Setting<Integer> LATENCY =
      new Setting<>(
          "latency",
          ValueType.whole(0, LATENCY_MAX_MILLIS),
          0,
          "Mean latency between nodes, in milliseconds");

  private static final Setting<Latency> DISTRIBUTION =
      new Setting<>(
          "latency-dist",
          ValueType.oneOf(Latency.class),
          Latency.CONSTANT,
          "Distribution of the latency");

  private static final Setting<Topology> TOPOLOGY =
      new Setting<>(
          "topology",
          ValueType.oneOf(Topology.class),
          Topology.GRID,
          "Neighbours that nodes are told in the workload broadcast");

  private static final Setting<String> NAMES =
      new Setting<>(
          "names",
          ValueType.of("NAMES", StdioTarget::checkedNames, names -> names),
          UNSET,
          "Names of the nodes with commas between, in place of n0, n1 and so on");

  /** Creates a target without a program, which its settings must name. */
  public StdioTarget() {
    this(Settings.of(NODE, LATENCY, DISTRIBUTION, TOPOLOGY, NAMES));
  }

  private static String checkedNames(String text) {
    List<String> names = List.of(text.split(",\\s*", -1));
    for (String name : names) {
      // Clients are c0, c1 and so on.
      if (!name.matches("[a-zA-Z][a-zA-Z0-9]*") || name.matches("c\\d+")) {
        throw new IllegalArgumentException(
            "expected names of nodes such as n1,n2, found '%s'".formatted(name));
      }
      if (names.indexOf(name) != names.lastIndexOf(name)) {
        throw new IllegalArgumentException("two nodes have the name '%s'".formatted(name));
      }
    }
    return String.join(",", names);
  }

  /**
   * Returns a target whose nodes run this command.
   *
   * @param command a program, and arguments after blanks; a relative path starts at the working
   *     directory
   */
  public static StdioTarget running(String command) {
    StdioTarget unset = new StdioTarget();
    return unset.with(unset.settings.with(NODE, command));
  }

  @Override
  public StdioTarget with(Settings chosen) {
    return new StdioTarget(chosen);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "your program in any language, with JSON messages on stdin and stdout as for Maelstrom";
  }

  @Override
  public Set<String> functions() {
    return Protocol.functions();
  }

  @Override
  public Optional<String> refusal(String workload) {
    return Protocol.workloads().contains(workload)
        ? unusable()
        : Optional.of(
            "nodes on stdin and stdout need -w with one of %s, not %s"
                .formatted(String.join(", ", Protocol.workloads()), workload));
  }

  /** Returns why the program cannot be started; empty if it can. */
  private Optional<String> unusable() {
    Path program;
    try {
      program = Path.of(command().get(0));
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
    if (program.getNameCount() == 1 && !program.isAbsolute()) {
      // On a simulated node, the shell's "not found" would count as a crash.
      return isOnPath(program.toString())
          ? Optional.empty()
          : Optional.of("the program " + program + " is neither a file here nor on the PATH");
    }
    if (!Files.isRegularFile(program)) {
      return Optional.of("the program " + program + " does not exist");
    }
    return Files.isExecutable(program)
        ? Optional.empty()
        : Optional.of("the program %s is not executable: chmod +x %1$s".formatted(program));
  }

  private static boolean isOnPath(String program) {
    String path = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
    return Stream.of(path.split(":", -1))
        .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
  }

  /** Returns the chosen names, and then n0, n1 and so on, as programs for Maelstrom expect. */
  @Override
  public List<String> nodeNames(int nodes) {
    String chosen = settings.get(NAMES);
    return Stream.concat(
            chosen.equals(UNSET) ? Stream.empty() : Stream.of(chosen.split(",", -1)),
            IntStream.range(0, nodes).mapToObj(i -> "n" + i))
        .distinct()
        .limit(nodes)
        .toList();
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.LOCAL);
  }

  @Override
  public Optional<MessageProgram> messageProgram() {
    return Optional.of(this);
  }

  @Override
  public Duration startLimit() {
    return Duration.ofSeconds(30);
  }

  /** Returns no ports, since nodes have no sockets. */
  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public Launch launch(NodeView view) {
    return Launch.of(command());
  }

  /** Never called: the environment carries the messages, so it knows which nodes are ready. */
  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    throw new IllegalStateException("nodes of target " + NAME + " have no address to ask");
  }

  /** Never called, like {@link #ready}. */
  @Override
  public Client client(int process, ClientView view) {
    throw new IllegalStateException("nodes of target " + NAME + " have no address for clients");
  }

  @Override
  public List<String> command() {
    String text = settings.get(NODE).strip();
    if (text.equals(UNSET)) {
      throw new IllegalArgumentException(
          "target " + NAME + " needs the program of a node: --node ./my-node");
    }
    // The program's path may contain spaces, so take the longest prefix that names a file.
    int end = text.length();
    while (end > 0 && !Files.isRegularFile(Path.of(text.substring(0, end)))) {
      end = text.lastIndexOf(' ', end - 1);
    }
    List<String> words = new ArrayList<>();
    if (end > 0) {
      words.add(text.substring(0, end));
    }
    String rest = text.substring(Math.max(0, end)).strip();
    if (!rest.isEmpty()) {
      words.addAll(Arrays.asList(rest.split("\\s+", -1)));
    }
    // Each node runs in a directory of its own, where relative paths mean nothing.
    words.replaceAll(word ->
        Files.isRegularFile(Path.of(word)) ? Path.of(word).toAbsolutePath().toString() : word);
    return words;
  }

  @Override
  public long latencyNanos(RandomGenerator random) {
    return settings.get(DISTRIBUTION).draw(settings.get(LATENCY) * NANOS_PER_MILLI, random);
  }

  @Override
  public List<Map<String, Object>> preparations(String workload, List<String> nodes) {
    if (!workload.equals("broadcast")) {
      return List.of();
    }
    return List.of(
        MessageProgram.fields("type", "topology", "topology", settings.get(TOPOLOGY).of(nodes)));
  }

  @Override
  public Map<String, Object> request(String workload, Operation operation) {
    return Protocol.request(workload, operation);
  }

  @Override
  public Completion completion(String workload, Operation operation, Map<String, Object> reply)
      throws ProtocolException {
    return Protocol.completion(workload, operation, reply);
  }
}
