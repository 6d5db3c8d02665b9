package org.example.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import dev.ordeal.target.kafka.Kafka;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The body of a simulation test that needs what only {@code kafka-storage format} turns on. */
final class KafkaUses {
  void default_features(World world) throws Exception {
    Service kafka = world.start(Kafka.cluster(1));
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers", kafka.address(),
            "group.id", "readers",
            "group.protocol", "consumer",
            "auto.offset.reset", "earliest");
    try (Admin admin = Admin.create(config);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        var consumer =
            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
          .containsKeys("transaction.version", "group.version", "eligible.leader.replicas.version");

      producer.send(new ProducerRecord<>("orders", "a")).get();
      consumer.subscribe(List.of("orders"));
      assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
    }
  }
}
