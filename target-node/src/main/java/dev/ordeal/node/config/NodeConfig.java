package dev.ordeal.node.config;

import dev.ordeal.node.eventual.StampClock;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.ReadMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The configuration file of a node. The JSON fields have the names of the components:
 *
 * <pre>{@code
 * {"cluster":"c1","node":"n1",
 *  "client":{"host":"127.41.0.1","port":7001},"peer":{"host":"127.41.0.1","port":7002},
 *  "members":["n1","n2","n3"],"peers":{"n2":"127.41.0.2:7002","n3":"127.41.0.3:7002"},
 *  "secret":"the same on all nodes",
 *  "dataDirectory":"data","storage":"durable","format":4,"partitions":8,"replicas":3,"virtualNodes":128,
 *  "tags":true,"reads":"index","stamps":"hybrid","heartbeatMillis":50,"guardMillis":300,"electionTimeoutMillisMin":400,
 *  "electionTimeoutMillisMax":800,"requestTimeoutMillis":2000}
 * }</pre>
 *
 * Fields after {@code dataDirectory} are optional and have the defaults shown. {@code admin},
 * {@code secret}, {@code founders}, {@code rejoinEmpty}, {@code trace}, {@code clockDriftPercent}
 * and {@code plant} are optional too.
 *
 * @param client the address for clients
 * @param peer the address for other nodes
 * @param admin a second port for {@code /health}, {@code /status} and {@code /metrics}, which
 *     answers even if clients keep the first one busy
 * @param members all nodes of the cluster; may change from start to start
 * @param founders the nodes with which the cluster began; by default, these are the members
 * @param peers the address at which this node reaches each other member; may lead to a proxy
 * @param secret the secret that every peer must know; without one, any program can be a peer
 * @param dataDirectory the directory of the log; no other node may use it
 * @param rejoinEmpty whether this node may take part again if its data is lost; false by default,
 *     since its disk may only be missing
 * @param trace the file for the trace, outside of the data directory so that it survives a wipe;
 *     empty for none
 * @param format the version in which this node writes messages and its log; see {@link
 *     FormatVersion}
 * @param replicas members of each group; all nodes if there are fewer
 * @param tags whether the text in braces decides the partition of a key. Must be the same on all
 *     nodes and never change. A log that began in version 1 overrules it; see {@code
 *     project/target-node.md} on upgrades
 * @param reads how reads are served that do not choose a way themselves
 * @param clockDriftPercent how much faster or slower than real time the clock of a node may run; if
 *     absent, the cluster has no leases
 * @param stamps how keys without consensus are stamped
 * @param requestTimeoutMillis the timeout of requests that name no deadline
 * @param plant the id of a planted bug, to test the harness; empty for a correct node
 */
public record NodeConfig(
    String cluster,
    String node,
    Endpoint client,
    Endpoint peer,
    Optional<Endpoint> admin,
    List<String> members,
    List<String> founders,
    Map<String, Endpoint> peers,
    Optional<ClusterSecret> secret,
    Path dataDirectory,
    boolean rejoinEmpty,
    Optional<Path> trace,
    StorageMode storage,
    FormatVersion format,
    int partitions,
    int replicas,
    int virtualNodes,
    boolean tags,
    ReadMode reads,
    OptionalInt clockDriftPercent,
    StampClock stamps,
    int heartbeatMillis,
    int guardMillis,
    int electionTimeoutMillisMin,
    int electionTimeoutMillisMax,
    int requestTimeoutMillis,
    Optional<String> plant) {

  /** Takes copies of the collections. */
  public NodeConfig {
    members = List.copyOf(members);
    founders = List.copyOf(founders);
    peers = Map.copyOf(peers);
  }
}
