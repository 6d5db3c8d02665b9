package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.Server;
import java.util.Map;

/**
 * Apache Kafka for an application to use. Topics are created at their first use, with one partition
 * and up to three replicas.
 */
public final class Kafka {

  private Kafka() {}

  /**
   * Returns a role named {@code kafka} with the given number of brokers, of the target's default
   * version.
   */
  public static Role cluster(int brokers) {
    return cluster(brokers, new KafkaTarget().version());
  }

  /**
   * Returns a role as {@link #cluster(int)} does, of a version from Maven Central, 3.3.1 or later.
   */
  public static Role cluster(int brokers, String version) {
    Server server =
        Server.like(new KafkaTarget().with(Map.of("version", version)))
            .launched(launch ->
                launch.file(
                    KafkaTarget.CONFIG,
                    launch.files().get(KafkaTarget.CONFIG)
                        + KafkaServerConfig.forApplications(brokers)));
    return new Role("kafka", brokers, server);
  }
}
