package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.DamagedValueException;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Adds numbers to sets by messages, and reads a set by reading all messages. */
final class KafkaClient extends BlockingClient<KafkaProducer<String, Long>> {

  private static final long READ_NANOS = 5_000_000_000L;
  private static final int SEND_MILLIS = 2_000;

  private final HostPort node;
  private final TopicPartition partition;
  private final boolean acknowledgedByAll;

  KafkaClient(HostPort node, String topic, boolean acknowledgedByAll) {
    this.node = node;
    this.partition = new TopicPartition(topic, 0);
    this.acknowledgedByAll = acknowledgedByAll;
  }

  @Override
  protected KafkaProducer<String, Long> connect() {
    return producer(node, acknowledgedByAll);
  }

  /** Returns a producer that does not send a message again that may have arrived. */
  static KafkaProducer<String, Long> producer(HostPort node, boolean acknowledgedByAll) {
    return producer(
        node,
        Map.of("acks", acknowledgedByAll ? "all" : "1", "retries", 0, "enable.idempotence", false));
  }

  static KafkaProducer<String, Long> producer(HostPort node, Map<String, Object> more) {
    Map<String, Object> config = new HashMap<>(Topic.connection(node));
    config.putAll(new TreeMap<>(more));
    config.put("max.block.ms", SEND_MILLIS);
    config.put("delivery.timeout.ms", SEND_MILLIS);
    return new KafkaProducer<>(config, new StringSerializer(), new LongSerializer());
  }

  @Override
  protected Object execute(KafkaProducer<String, Long> producer, Operation operation)
      throws Exception {
    if (operation.f().equals("read")) {
      return read(operation.key());
    }
    Long number = (Long) operation.value();
    send(producer, new ProducerRecord<>(partition.topic(), 0, operation.key(), number));
    return number;
  }

  /** Returns the message's offset. */
  static long send(KafkaProducer<String, Long> producer, ProducerRecord<String, Long> message)
      throws IOException, InterruptedException, RefusedException {
    try {
      return producer.send(message).get().offset();
    } catch (ExecutionException e) {
      // Only this comes before the append. A leader that is deposed while it waits for its
      // followers says "not the leader" of a message that the next one may have.
      if (e.getCause() instanceof NotEnoughReplicasException) {
        throw new RefusedException(e.getCause().getMessage());
      }
      throw new IOException(e.getCause().toString(), e);
    }
  }

  static KafkaConsumer<String, byte[]> consumer(HostPort node, Map<String, Object> more) {
    Map<String, Object> config = new HashMap<>(Topic.connection(node));
    config.put("enable.auto.commit", false);
    // Closing waits for the last fetch, which finds no message.
    config.put("fetch.max.wait.ms", 10);
    config.put("metric.reporters", "");
    config.put("enable.metrics.push", false);
    config.putAll(new TreeMap<>(more));
    return new KafkaConsumer<>(config, new StringDeserializer(), new ByteArrayDeserializer());
  }

  /**
   * Returns the number in a message.
   *
   * @throws DamagedValueException if no client can have sent the message
   */
  static long number(ConsumerRecord<String, byte[]> message) {
    byte[] value = message.value();
    if (message.key() == null || value == null || value.length != Long.BYTES) {
      throw new DamagedValueException(
          "offset %d of %s-%d has the key %s and the bytes %s"
              .formatted(
                  message.offset(),
                  message.topic(),
                  message.partition(),
                  message.key(),
                  Arrays.toString(value)),
          null);
    }
    return ByteBuffer.wrap(value).getLong();
  }

  private List<Long> read(String key) throws IOException {
    try (KafkaConsumer<String, byte[]> consumer = consumer(node, Map.of())) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      long deadline = System.nanoTime() + READ_NANOS;
      List<Long> numbers = new ArrayList<>();
      while (consumer.position(partition) < end) {
        if (System.nanoTime() > deadline) {
          throw new IOException("the messages could not be read in time");
        }
        for (ConsumerRecord<String, byte[]> message : consumer.poll(Duration.ofMillis(100))) {
          long number = number(message);
          if (message.key().equals(key) && message.offset() < end) {
            numbers.add(number);
          }
        }
      }
      return numbers;
    }
  }
}
