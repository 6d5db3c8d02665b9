package dev.ordeal.target.hazelcast;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import java.util.stream.Collectors;

/** Writes the configuration of a member, {@code hazelcast.yaml}. */
final class MemberConfig {
  /** The name that members and clients must agree on. */
  static final String CLUSTER = "ordeal";

  private static final String TEMPLATE =
      """
      hazelcast:
        cluster-name: %s
        properties:
          hazelcast.local.localAddress: %s
          hazelcast.socket.bind.any: false
          hazelcast.phone.home.enabled: false
          hazelcast.health.monitoring.level: 'OFF'
          hazelcast.wait.seconds.before.join: 1
          hazelcast.merge.first.run.delay.seconds: 5
          hazelcast.merge.next.run.delay.seconds: 5
          hazelcast.io.thread.count: 1
          hazelcast.operation.thread.count: 2
          hazelcast.partition.count: 7
        metrics:
          enabled: false
        advanced-network:
          enabled: true
          join:
            auto-detection:
              enabled: false
            multicast:
              enabled: false
            tcp-ip:
              enabled: true
              member-list: [%s]
          member-server-socket-endpoint-config:
            public-address: %s
            port:
              port: %d
              auto-increment: false
          client-server-socket-endpoint-config:
            port:
              port: %d
              auto-increment: false
          rest-server-socket-endpoint-config:
            port:
              port: %d
              auto-increment: false
            endpoint-groups:
              CP:
                enabled: true
        listeners:
          - dev.ordeal.target.hazelcast.node.Promotion
        cp-subsystem:
          cp-member-count: %d
          fail-on-indeterminate-operation-state: %b
          session-heartbeat-interval-seconds: 1
          session-time-to-live-seconds: 2
          missing-cp-member-auto-removal-seconds: %d
          raft-algorithm:
            leader-heartbeat-period-in-millis: %d
            leader-election-timeout-in-millis: %d
      """;

  private MemberConfig() {}

  /**
   * Returns the configuration.
   *
   * @param writes what happens to a write whose outcome was lost
   * @param heartbeatMillis how often a leader shows that it is there
   * @param removalSeconds how long a member is missing before the others replace it
   */
  static String of(NodeView view, HazelcastWrites writes, int heartbeatMillis, int removalSeconds) {
    HostPort client = view.bind(HazelcastTarget.CLIENT);
    String members =
        view.nodes().stream().map(node -> member(view, node)).collect(Collectors.joining(", "));
    return TEMPLATE.formatted(
        CLUSTER,
        client.host(),
        members,
        member(view, view.node()),
        view.bind(HazelcastTarget.MEMBER).port(),
        client.port(),
        view.bind(HazelcastTarget.STATUS).port(),
        view.nodes().size(),
        writes == HazelcastWrites.ONCE,
        removalSeconds,
        heartbeatMillis,
        heartbeatMillis);
  }

  /** Returns further lines of {@code raft-algorithm}, with which the configuration ends. */
  static String log(int commitsPerSnapshot, int entriesPerRequest) {
    return """
    commit-index-advance-count-to-snapshot: %d
    append-request-max-entry-count: %d
    """
        .formatted(commitsPerSnapshot, entriesPerRequest)
        .indent(6);
  }

  /**
   * Returns the address by which all members know one of them. On this machine every link has an
   * address of its own, so that it can be cut, and only a name means the right one to each member.
   */
  private static String member(NodeView view, String node) {
    HostPort address = view.address(node, HazelcastTarget.MEMBER);
    return view.isAddressShared() ? address.toString() : node + ":" + address.port();
  }
}
