package dev.ordeal.harness.target.paxos;

import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.paxos.sim.SimulatedPaxos;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the store: how it is laid out over its nodes, and which bug is planted in them.
 *
 * @param settings the values
 */
record PaxosSettings(Settings settings) {
  private static final int PARTITIONS_MAX = 64;
  private static final int REPLICAS_MAX = 9;

  /** A smaller group tolerates no failure, so it is not worth trying. */
  private static final int SHRUNK_REPLICAS_MIN = 3;

  private static final String NO_BUG = "none";
  private static final String LEASE = "lease";

  /** Several groups, so that leaders differ; few enough for five nodes on a small machine. */
  private static final Setting<Integer> PARTITIONS =
      new Setting<>(
          "partitions", ValueType.whole(1, PARTITIONS_MAX), 8, "Partitions, each a log of its own");

  private static final Setting<Integer> REPLICAS =
      new Setting<>(
          "replicas",
          ValueType.whole(1, REPLICAS_MAX),
          3,
          "Replicas of a partition; at most one on each node");

  private static final Setting<String> PLANT =
      new Setting<>(
          "plant",
          ValueType.of("ID", PaxosSettings::bug, id -> id),
          NO_BUG,
          "Known bug to plant in every node; `ordeal list bugs` has them");

  private static final Setting<Integer> FORMAT =
      new Setting<>(
          "format",
          ValueType.whole(SimulatedPaxos.OLDEST_FORMAT, SimulatedPaxos.NEWEST_FORMAT),
          SimulatedPaxos.NEWEST_FORMAT,
          "Version of messages and logs; the fault restarts:upgrade leads to the newest");

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf(SimulatedPaxos.waysOfReading().toArray(String[]::new)),
          SimulatedPaxos.waysOfReading().get(0),
          "How reads are served; those of local may be stale, those of lease trust the clocks");

  private static final Setting<Integer> DRIFT =
      new Setting<>(
          "drift",
          ValueType.whole(0, SimulatedPaxos.CLOCK_DRIFT_PERCENT_MAX),
          5,
          "With reads=lease: how many percent too fast or too slow clocks may run");

  private static final Setting<String> STAMPS =
      new Setting<>(
          "stamps",
          ValueType.oneOf(SimulatedPaxos.waysOfStamping().toArray(String[]::new)),
          SimulatedPaxos.waysOfStamping().get(0),
          "For workload eventual: stamps of hybrid clocks, or only the time of day");

  private static final Setting<Boolean> TRACE =
      new Setting<>(
          "trace", ValueType.flag(), true, "Whether real nodes log what their invariants need");

  private static final String RING = "ring";

  private static final Setting<String> CLIENT =
      new Setting<>(
          "client",
          ValueType.oneOf("node", RING),
          "node",
          "Whom the clients of real nodes ask: each its own node, or the leader of the key");

  private static final String PROGRAM = "program";

  private static final Setting<String> SIMULATE =
      new Setting<>(
          "simulate",
          ValueType.oneOf("core", PROGRAM),
          "core",
          "On sim: the protocol core alone, which is fast, or the whole program with its threads");

  /** The default layout. */
  PaxosSettings() {
    this(
        Settings.of(
            PARTITIONS, REPLICAS, PLANT, FORMAT, READS, DRIFT, STAMPS, TRACE, CLIENT, SIMULATE));
  }

  private static String bug(String id) {
    List<String> ids = SimulatedPaxos.plants().stream().map(PlantedBug::id).toList();
    if (!id.equals(NO_BUG) && !ids.contains(id)) {
      throw new IllegalArgumentException(Nearest.unknown("bug", id, ids));
    }
    return id;
  }

  int partitions() {
    return settings.get(PARTITIONS);
  }

  int replicas() {
    return settings.get(REPLICAS);
  }

  int format() {
    return settings.get(FORMAT);
  }

  /** Returns the settings after a rolling upgrade; empty if the format is the newest. */
  Optional<Settings> upgraded() {
    return format() == SimulatedPaxos.NEWEST_FORMAT
        ? Optional.empty()
        : Optional.of(settings.with(FORMAT, SimulatedPaxos.NEWEST_FORMAT));
  }

  String reads() {
    return settings.get(READS);
  }

  boolean readsByLease() {
    return reads().equals(LEASE);
  }

  int drift() {
    return settings.get(DRIFT);
  }

  String stamps() {
    return settings.get(STAMPS);
  }

  boolean trace() {
    return settings.get(TRACE);
  }

  /** Returns whether clients know the ring, and ask the leader of each key. */
  boolean clientsKnowRing() {
    return settings.get(CLIENT).equals(RING);
  }

  /** Returns whether the simulation runs the whole program, not only the protocol core. */
  boolean simulatesProgram() {
    return settings.get(SIMULATE).equals(PROGRAM);
  }

  Optional<String> plant() {
    return Optional.of(settings.get(PLANT)).filter(id -> !id.equals(NO_BUG));
  }

  /** Returns the layouts that are simpler in one way: fewer partitions or fewer replicas. */
  List<Settings> simpler() {
    List<Settings> simpler = new ArrayList<>();
    if (partitions() > 1) {
      simpler.add(settings.with(PARTITIONS, 1));
      simpler.add(settings.with(PARTITIONS, partitions() / 2));
    }
    if (replicas() > SHRUNK_REPLICAS_MIN) {
      simpler.add(settings.with(REPLICAS, replicas() - 2));
    }
    return simpler;
  }
}
