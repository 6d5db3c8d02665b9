package dev.ordeal.node.server;

import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.paxos.GroupStatus;
import dev.ordeal.node.paxos.NodeStatus;
import dev.ordeal.node.paxos.Role;
import dev.ordeal.node.ring.Ring;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the body of {@code /status}: the node, the placement, its groups and its peers. */
final class StatusPage {

  private final NodeConfig config;
  private final boolean hasTags;
  private final Optional<String> plant;
  private final Supplier<Collection<PeerLink>> links;

  StatusPage(
      NodeConfig config,
      boolean hasTags,
      Optional<String> plant,
      Supplier<Collection<PeerLink>> links) {
    this.config = config;
    this.hasTags = hasTags;
    this.plant = plant;
    this.links = links;
  }

  Map<String, Object> of(NodeStatus status) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("cluster", config.cluster());
    body.put("node", config.node());
    body.put("incarnation", status.incarnation());
    body.put("storage", config.storage().code());
    body.put("format", config.format().wire());
    plant.ifPresent(id -> body.put("plant", id));
    body.put("ready", status.ready());
    body.put("members", config.members());
    body.put("ring", ring(status.ring()));
    Map<String, String> leaders = new LinkedHashMap<>();
    List<String> leading = new ArrayList<>();
    List<Object> groups = new ArrayList<>();
    for (GroupStatus group : status.groups()) {
      String name = PartitionNames.name(group.group());
      group.leader().ifPresent(leader -> leaders.put(name, leader));
      if (group.role() == Role.LEADING) {
        leading.add(name);
      }
      groups.add(group(name, group));
    }
    body.put("leaders", leaders);
    body.put("leading", leading);
    body.put("groups", groups);
    body.put("forwards", status.forwards());
    body.put("peers", peers());
    return body;
  }

  private Map<String, Object> ring(Ring ring) {
    Map<String, Object> placement = new LinkedHashMap<>();
    for (List<String> replicas : ring.replicasByLeader()) {
      placement.put(PartitionNames.name(placement.size()), replicas);
    }
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("members", ring.members());
    body.put("partitions", ring.partitions());
    body.put("replicas", config.replicas());
    body.put("virtualNodes", config.virtualNodes());
    body.put("tags", hasTags);
    body.put("placement", placement);
    return body;
  }

  private static Map<String, Object> group(String name, GroupStatus group) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("partition", name);
    body.put("members", group.members());
    body.put("role", group.role().code());
    body.put("leader", group.leader().orElse(""));
    if (group.leaderSinceMillis() > 0) {
      body.put("leaderSince", Instant.ofEpochMilli(group.leaderSinceMillis()).toString());
    }
    body.put("ballot", group.ballot().toString());
    body.put("promised", group.promised().toString());
    body.put("chosen", group.chosen());
    body.put("applied", group.applied());
    body.put("accepted", group.accepted());
    body.put("elections", group.elections());
    body.put("pending", group.pending());
    body.put("stateHash", String.format(Locale.ROOT, "%016x", group.stateHash()));
    return body;
  }

  private Map<String, Object> peers() {
    Map<String, Object> peers = new LinkedHashMap<>();
    for (PeerLink link : links.get()) {
      Map<String, Object> peer = new LinkedHashMap<>();
      peer.put("connected", link.connected());
      String problem = link.problem();
      if (!problem.isEmpty()) {
        peer.put("problem", problem);
      }
      peer.put("queued", link.queue().size());
      peer.put("dropped", link.queue().dropped());
      peers.put(link.peer(), peer);
    }
    return peers;
  }
}
