package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.MetadataResponse;

/** Kafka brokers that the user has set up, with any ids. Each trial has its own topic. */
final class JoinedKafka extends JoinedTarget implements PreparingTarget {
  private final KafkaTarget kafka;

  JoinedKafka(KafkaTarget kafka) {
    super(kafka);
    this.kafka = kafka;
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() ->
        isReady(
            new Broker(view.address(KafkaTarget.CLIENT)),
            Topic.partitions(view),
            view.nodes().size()));
  }

  private boolean isReady(Broker broker, int partitions, int replicas) throws IOException {
    if (broker.wantsLogin()) {
      throw new IOException(
          RefusedLogin.error(
              "this client knows no SASL, so give the port of a PLAINTEXT listener in a target file"));
    }
    MetadataResponse cluster = broker.metadata(runName());
    if (partition(cluster).isEmpty()) {
      broker.create(runName(), partitions, replicas);
    }
    int inSync = partition(cluster).map(partition -> partition.inSyncReplicaIds.size()).orElse(0);
    if (inSync < replicas) {
      throw new IOException("only " + inSync + " of " + replicas + " replicas keep up");
    }
    for (Node each : cluster.brokers()) {
      requireOwn(new HostPort(each.host(), each.port()));
    }
    return true;
  }

  /** Only the cluster on trial has the topic. */
  private void requireOwn(HostPort advertised) throws IOException {
    try {
      if (partition(new Broker(advertised).metadata(runName())).isEmpty()) {
        throw new IOException("another cluster answers there");
      }
    } catch (IOException e) {
      throw new IOException(
          "a broker advertises "
              + advertised
              + ", but advertised.listeners must lead from this machine to that broker, as its container's IP address does",
          e);
    }
  }

  private static Optional<MetadataResponse.PartitionMetadata> partition(MetadataResponse cluster) {
    return cluster.topicMetadata().stream()
        .flatMap(topic -> topic.partitionMetadata().stream())
        .filter(partition -> partition.partition() == 0)
        .findFirst();
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    Broker broker = new Broker(view.address(KafkaTarget.CLIENT));
    return Probe.ask(() -> {
      Optional<Integer> leader =
          partition(broker.metadata(runName())).flatMap(partition -> partition.leaderId);
      return leader.isPresent() && broker.hasId(leader.get())
          ? Map.of(Topic.NAME, view.node())
          : Map.of();
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return kafka.client(process, view, runName());
  }
}
