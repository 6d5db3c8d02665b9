package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.stream.Collectors;

/** Writes the configuration of a node, {@code server.properties}. */
final class KafkaServerConfig {
  private static final String TEMPLATE =
      """
      process.roles=broker,controller
      node.id=%d
      controller.quorum.voters=%s
      listeners=CLIENT://%s,CONTROLLER://%s,BROKER://%s
      advertised.listeners=CLIENT://%s,BROKER://%s
      listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKER:PLAINTEXT
      inter.broker.listener.name=BROKER
      controller.listener.names=CONTROLLER
      log.dirs=%s
      auto.create.topics.enable=false
      controlled.shutdown.enable=false
      broker.heartbeat.interval.ms=500
      broker.session.timeout.ms=3000
      controller.quorum.election.timeout.ms=1000
      controller.quorum.fetch.timeout.ms=2000
      replica.lag.time.max.ms=3000
      num.network.threads=1
      num.io.threads=2
      background.threads=1
      log.cleaner.enable=false
      """;

  /** Writes the log to standard output. */
  static final String LOGGING =
      """
      appender.out.type=Console
      appender.out.name=out
      appender.out.layout.type=PatternLayout
      appender.out.layout.pattern=%d{HH:mm:ss.SSS} %p %c{1}: %m%n
      rootLogger.level=INFO
      rootLogger.appenderRef.out.ref=out
      """;

  private KafkaServerConfig() {}

  static String of(NodeView view) {
    String voters =
        view.nodes().stream()
            .map(node -> id(view, node) + "@" + peer(view, node, KafkaTarget.CONTROLLER))
            .collect(Collectors.joining(","));
    return TEMPLATE.formatted(
        id(view, view.node()),
        voters,
        view.bind(KafkaTarget.CLIENT),
        view.bind(KafkaTarget.CONTROLLER),
        view.bind(KafkaTarget.BROKER),
        view.advertise(KafkaTarget.CLIENT),
        peer(view, view.node(), KafkaTarget.BROKER),
        view.dataDirectory());
  }

  /** Returns the lines that let applications use topics as usual. */
  static String forApplications(int brokers) {
    return """
    auto.create.topics.enable=true
    default.replication.factor=%1$d
    log.index.size.max.bytes=65536
    share.coordinator.state.topic.replication.factor=%1$d
    share.coordinator.state.topic.min.isr=%2$d
    share.coordinator.state.topic.num.partitions=1
    """
        .formatted(Math.min(3, brokers), Math.min(3, brokers) / 2 + 1);
  }

  /**
   * Returns the lines for groups and transactions. The topic of offsets has no minimum of its own.
   */
  static String forGroups(int brokers) {
    return """
    min.insync.replicas=%2$d
    offsets.topic.replication.factor=%1$d
    offsets.topic.num.partitions=1
    transaction.state.log.replication.factor=%1$d
    transaction.state.log.min.isr=%2$d
    transaction.state.log.num.partitions=1
    group.initial.rebalance.delay.ms=0
    """
        .formatted(Math.min(3, brokers), Math.min(3, brokers) / 2 + 1);
  }

  /** Returns the lines for the settings that differ from Kafka's defaults. */
  static String changes(Settings settings) {
    return ifChanged("log.roll.ms", settings, KafkaTarget.ROLL)
        + ifChanged("metadata.log.segment.ms", settings, KafkaTarget.ROLL)
        + ifChanged(
            "metadata.log.max.record.bytes.between.snapshots", settings, KafkaTarget.SNAPSHOT_BYTES)
        + (settings.get(KafkaTarget.FSYNC) ? "log.flush.interval.messages=1\n" : "");
  }

  private static String ifChanged(String name, Settings settings, Setting<?> setting) {
    Object value = settings.get(setting);
    return value.equals(setting.standard()) ? "" : name + "=" + value + "\n";
  }

  private static int id(NodeView view, String node) {
    return view.nodes().indexOf(node) + 1;
  }

  /** Returns an address that means the same node to all others: see {@link NodeView#hosts}. */
  private static String peer(NodeView view, String node, String port) {
    HostPort address = view.address(node, port);
    return view.isAddressShared() ? address.toString() : node + ":" + address.port();
  }
}
