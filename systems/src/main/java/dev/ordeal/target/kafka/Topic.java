package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;

/** The topic that holds all sets or logs, with a replica on every node. */
final class Topic {
  static final String NAME = "sets";
  private static final int MILLIS = 1_500;

  static final int LOG_PARTITIONS = 3;

  private Topic() {}

  static boolean holdsLogs(ClientView view) {
    return view.workload().equals("kafka");
  }

  static int partitions(ClientView view) {
    return holdsLogs(view) ? LOG_PARTITIONS : 1;
  }

  /** Returns what every client of Kafka is configured with. */
  static Map<String, Object> connection(HostPort node) {
    return Map.of(
        "bootstrap.servers",
        node.toString(),
        "request.timeout.ms",
        MILLIS,
        "default.api.timeout.ms",
        2 * MILLIS,
        "reconnect.backoff.max.ms",
        200,
        // While its only node is away, a client that looks for others works without a pause.
        "metadata.recovery.strategy",
        "none");
  }

  /**
   * Creates the topic if it is missing.
   *
   * @return true once all replicas keep up
   * @throws IOException with the reason while they do not
   */
  static boolean isReady(ClientView view) throws Exception {
    short replicas = (short) view.nodes().size();
    try (Admin admin = Admin.create(connection(view.address(KafkaTarget.CLIENT)))) {
      create(admin, partitions(view), replicas);
      int inSync = partition(admin).isr().size();
      if (inSync < replicas) {
        throw new IOException("only " + inSync + " of " + replicas + " replicas keep up");
      }
      return true;
    }
  }

  /** Returns the node that leads the topic's first partition, as the asked node knows it. */
  static String leader(ClientView view) throws Exception {
    try (Admin admin = Admin.create(connection(view.address(KafkaTarget.CLIENT)))) {
      return view.nodes().get(partition(admin).leader().id() - 1);
    }
  }

  private static TopicPartitionInfo partition(Admin admin)
      throws ExecutionException, InterruptedException, TimeoutException {
    return admin
        .describeTopics(List.of(NAME))
        .allTopicNames()
        .get(MILLIS, TimeUnit.MILLISECONDS)
        .get(NAME)
        .partitions()
        .get(0);
  }

  private static void create(Admin admin, int partitions, short replicas)
      throws ExecutionException, InterruptedException, TimeoutException {
    NewTopic topic =
        new NewTopic(NAME, Optional.of(partitions), Optional.of(replicas))
            .configs(Map.of("min.insync.replicas", "" + (replicas / 2 + 1)));
    try {
      admin.createTopics(List.of(topic)).all().get(MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
  }

  /** Gives each partition back to its first replica, if that keeps up. */
  static void electPreferred(ClientView view) throws Exception {
    try (Admin admin = Admin.create(connection(view.address(KafkaTarget.CLIENT)))) {
      admin
          .electLeaders(ElectionType.PREFERRED, null)
          .partitions()
          .get(MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
