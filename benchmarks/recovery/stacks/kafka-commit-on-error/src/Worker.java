import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Stores the usage events from Kafka in the database. */
class Worker extends Web {
  static final String INSERT = "INSERT INTO usage VALUES (?, ?) ON CONFLICT DO NOTHING";
  static final Map<String, Object> SETTINGS =
      Map.of(
          "bootstrap.servers", "kafka:9092",
          "group.id", "billing",
          "group.instance.id", "worker-1",
          "enable.auto.commit", "false",
          "auto.offset.reset", "earliest",
          "request.timeout.ms", "5000");

  void main() throws InterruptedException {
    var pool = pool();
    var consumer =
        new KafkaConsumer<>(SETTINGS, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("usage"));
    while (true) {
      var batch = consumer.poll(Duration.ofSeconds(1));
      for (var event : batch) {
        try (var db = pool.getConnection()) {
          update(db, INSERT, event.key(), event.value());
        } catch (SQLException e) {
          System.err.println("could not store " + event.key() + ": " + e);
          if (FIXED) {
            consumer.seek(new TopicPartition(event.topic(), event.partition()), event.offset());
            Thread.sleep(1000);
            break;
          }
        }
      }
      if (!batch.isEmpty()) consumer.commitAsync();
    }
  }
}
