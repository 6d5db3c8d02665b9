import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Takes usage events, and shows those that the worker has stored. */
class Api extends Web {
  static final Map<String, Object> SETTINGS =
      Map.of(
          "bootstrap.servers", "kafka:9092",
          "max.block.ms", "4000",
          "request.timeout.ms", "3000",
          "delivery.timeout.ms", "5000");

  void main() throws Exception {
    var pool = pool();
    var producer = new KafkaProducer<>(SETTINGS, new StringSerializer(), new StringSerializer());
    serve((method, path, body) -> {
      if (!path[0].equals("events")) return NOT_FOUND;
      if (method.equals("POST")) {
        var id = UUID.randomUUID().toString();
        producer.send(new ProducerRecord<>("usage", id, field(body, "metric"))).get();
        return new Answer(202, "{\"id\":\"%s\"}".formatted(id));
      }
      try (var db = pool.getConnection()) {
        var found = query(db, "SELECT metric FROM usage WHERE id = ?", path[1]);
        if (found.isEmpty()) return NOT_FOUND;
        var json = "{\"id\":\"%s\",\"metric\":\"%s\"}".formatted(path[1], found.getFirst());
        return new Answer(200, json);
      }
    });
  }
}
