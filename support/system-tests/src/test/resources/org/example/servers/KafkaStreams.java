// needs org.apache.kafka:kafka_2.13:4.1.0
// needs org.apache.kafka:kafka-streams:4.1.0
// needs org.slf4j:slf4j-simple:1.7.36
package servers;

import dev.ordeal.harness.target.*;
import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/** n1 is a broker. n2 writes each request to it, and answers once its table in RocksDB has it. */
public class KafkaStreams extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] hosts) throws Exception {
      Map<String, Object> config = Map.of("bootstrap.servers", hosts[1] + ":7000", "application.id", "a",
          "state.dir", "data", "group.instance.id", "n2", "statestore.cache.max.bytes", 0);
      var producer = new KafkaProducer<>(config, new LongSerializer(), new LongSerializer());
      producer.partitionsFor("in");
      StreamsBuilder builder = new StreamsBuilder();
      builder.table("in", Consumed.with(Serdes.Long(), Serdes.Long()), Materialized.as("items"));
      var streams = new org.apache.kafka.streams.KafkaStreams(builder.build(), new StreamsConfig(config));
      streams.start();
      Items.serve(request -> {
        long key = request.equals("null") ? -System.currentTimeMillis() : Long.parseLong(request);
        var table = streams.store(
            StoreQueryParameters.fromNameAndType("items", QueryableStoreTypes.<Long, Long>keyValueStore()));
        producer.send(new ProducerRecord<>("in", key, key)).get();
        while (table.get(key) == null) Thread.sleep(10);
        List<Long> all = new ArrayList<>();
        try (var entries = table.all()) { entries.forEachRemaining(entry -> all.add(entry.key)); }
        return all;
      });
    }
  }

  public int nodes() { return 2; }

  public Launch launch(NodeView view) throws Exception {
    if (view.node().equals("n2")) return super.launch(view);
    return Launch.of(java("kafka.Kafka").arguments("config/kafka").command(view))
        .dataFile("meta.properties", "version=1\ncluster.id=ordealordealordealorde\nnode.id=1")
        .file("kafka", """
            node.id=1
            process.roles=broker,controller
            controller.quorum.voters=1@%1$s:7001
            controller.listener.names=CONTROLLER
            listeners=PLAINTEXT://%1$s:7000,CONTROLLER://%1$s:7001
            log.dirs=data
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            """.formatted(view.bind("client").host()));
  }

  public Connection connect(ClientView view) { return web(view.addresses().get("n2").get("client")); }
}
