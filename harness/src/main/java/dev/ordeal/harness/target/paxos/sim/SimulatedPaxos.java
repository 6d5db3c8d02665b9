package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.harness.target.MessageText;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.SimulatedHost;
import dev.ordeal.harness.target.SimulatedNode;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.node.eventual.StampClock;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.invariant.InvariantChecker;
import dev.ordeal.node.mutants.Mutant;
import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.ReadSettings;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.ring.Ring;
import dev.ordeal.node.trace.TraceWriter;
import dev.ordeal.node.wire.StringInterner;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Starts the nodes of one simulated cluster and checks their invariants. Each simulation needs its
 * own instance.
 */
public final class SimulatedPaxos implements SimulatedTarget {
  /** The oldest version of messages and logs that a node can write. */
  public static final int OLDEST_FORMAT = FormatVersion.V3.wire();

  /** The version that a node writes by default, and after a rolling upgrade. */
  public static final int NEWEST_FORMAT = FormatVersion.CURRENT.wire();

  /** The highest drift of clocks that leases can allow for. */
  public static final int CLOCK_DRIFT_PERCENT_MAX = ReadSettings.CLOCK_DRIFT_PERCENT_MAX;

  private final NodeLayout layout;
  private final Policies policies;

  /** Shared by all nodes, because a simulation has one thread. */
  private final StringInterner interner = new StringInterner();

  private final StateCoverage footprint = new StateCoverage();

  /** The lowest next incarnation of each node that is restarting itself. */
  private final Map<String, Long> lowestIncarnations = new TreeMap<>();

  private InvariantChecker checker;

  /**
   * Creates a cluster of correct nodes, or of nodes with a planted bug.
   *
   * @param partitions the number of partitions
   * @param replicas members of each group; all nodes if there are fewer
   * @param plant the id of one of {@link #plants}; empty for none
   * @param format the version of messages and logs until a node is upgraded
   * @throws IllegalArgumentException if the id is unknown; the message lists the known ones
   */
  public SimulatedPaxos(int partitions, int replicas, Optional<String> plant, int format) {
    this(
        layout(
            partitions,
            replicas,
            FormatVersion.ofWire(format).orElseThrow(IllegalArgumentException::new)),
        Mutants.policies(plant));
  }

  /** Creates a cluster with other policies, to test whether a trial notices them. */
  public SimulatedPaxos(int partitions, int replicas, Policies policies) {
    this(layout(partitions, replicas, FormatVersion.CURRENT), policies);
  }

  private SimulatedPaxos(NodeLayout layout, Policies policies) {
    this.layout = layout;
    this.policies =
        new Policies(
            policies.plant(),
            policies.rules(),
            policies.log(),
            new CachedPlacement(policies.placement()),
            policies.links(),
            policies.eventual());
  }

  private static NodeLayout layout(int partitions, int replicas, FormatVersion format) {
    return new NodeLayout(
        partitions, replicas, format, ReadMode.INDEX, OptionalInt.empty(), StampClock.HYBRID);
  }

  /**
   * Returns the cluster with another way of reading.
   *
   * @param reads one of {@link #waysOfReading}
   * @param clockDriftPercent the drift of clocks that leases allow for; there are leases only if
   *     reads need them
   */
  public SimulatedPaxos reading(String reads, int clockDriftPercent) {
    ReadMode mode = ReadMode.of(reads).orElseThrow(IllegalArgumentException::new);
    return new SimulatedPaxos(
        layout.reading(
            mode, mode == ReadMode.LEASE ? OptionalInt.of(clockDriftPercent) : OptionalInt.empty()),
        policies);
  }

  /**
   * Returns the cluster with another way of stamping keys without consensus.
   *
   * @param stamps one of {@link #waysOfStamping}
   */
  public SimulatedPaxos stamping(String stamps) {
    StampClock clock = StampClock.of(stamps).orElseThrow(IllegalArgumentException::new);
    return new SimulatedPaxos(layout.stamping(clock), policies);
  }

  /** Returns the names of all ways of stamping keys without consensus, the default first. */
  public static List<String> waysOfStamping() {
    return StampClock.codes();
  }

  /** Returns the names of all ways of reading, the default first. */
  public static List<String> waysOfReading() {
    return Arrays.stream(ReadMode.values()).map(ReadMode::code).toList();
  }

  /** Returns what must be set, besides the bug itself, for a planted bug to have an effect. */
  public static Map<String, Object> settingsFor(String bug) {
    return Mutants.byId(bug).map(Mutant::settings).orElseGet(TreeMap::new);
  }

  /** Returns the bugs that can be planted in a node. */
  public static List<PlantedBug> plants() {
    return Mutants.all().stream()
        .map(each ->
            new PlantedBug(
                each.id(), each.sentence(), each.faults(), each.workload(), scenario(each.id())))
        .toList();
  }

  /** Bugs that random trials rarely find have a scenario file next to this class. */
  private static Optional<String> scenario(String bug) {
    try (InputStream file =
        SimulatedPaxos.class.getResourceAsStream("plants/" + bug + ".scenario")) {
      return file == null
          ? Optional.empty()
          : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("the scenario of " + bug + " cannot be read", e);
    }
  }

  /** Returns the members of each partition, as correct nodes place them. */
  public static List<List<String>> groups(List<String> nodes, int partitions, int replicas) {
    Ring ring = new Ring(nodes, partitions, replicas, PaxosProcess.VIRTUAL_NODES);
    return IntStream.range(0, partitions).mapToObj(ring::replicasOf).toList();
  }

  /** Returns the partition of a key. */
  public static int partitionOf(String key, int partitions) {
    return Ring.partitionOf(key, partitions, true);
  }

  @Override
  public BitSet footprint() {
    return footprint.marks();
  }

  @Override
  public SimulatedNode start(SimulatedHost host) {
    return start(host, TraceWriter.none());
  }

  /** Starts a node that writes its events to a trace, as real nodes do. */
  SimulatedNode start(SimulatedHost host, TraceWriter trace) {
    int members = Math.min(layout.replicas(), host.nodes().size());
    if (checker == null) {
      checker = new InvariantChecker(members);
      host.nodes().forEach(interner::of);
    }
    ViolationReporter reporter = new ViolationReporter(checker, host);
    PaxosProcess process =
        new PaxosProcess(
            host,
            host.isUpgraded() ? layout.upgraded() : layout,
            policies,
            interner,
            footprint,
            reporter,
            trace);
    process.recover(
        Objects.requireNonNullElse(lowestIncarnations.remove(host.node()), 0L),
        next -> {
          lowestIncarnations.put(host.node(), next);
          host.restart("its peers know a later incarnation");
        });
    return process;
  }

  @Override
  public Optional<MessageText> describe(Object message, String key) {
    String asked = key == null ? OperationMapping.SINGLE_KEY : key;
    return message instanceof Message ofGroup
            && ofGroup.group() == partitionOf(asked, layout.partitions())
        ? Optional.of(new MessageWords(asked).of(ofGroup))
        : Optional.empty();
  }

  /** Checks a healed cluster for leaders (L1), answers (L2) and convergence (L3). */
  @Override
  public List<Violation> settled(List<String> healed) {
    return checker == null
        ? List.of()
        : checker.settled(healed).stream().map(SimulatedPaxos::violation).toList();
  }

  static Violation violation(dev.ordeal.node.invariant.Violation found) {
    return new Violation(
        found.invariant().name(), found.invariant().sentence(), found.description());
  }
}
