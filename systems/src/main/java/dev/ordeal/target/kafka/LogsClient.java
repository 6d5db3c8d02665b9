package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.settings.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Executes the workload {@code kafka}. A log is the messages with its name as key, in one of the
 * partitions. Every two logs have a consumer group.
 */
final class LogsClient extends BlockingClient<LogsClient.Connections> {
  private static final long POLL_NANOS = 1_000_000_000L;

  private final HostPort node;
  private final String topic;
  private final int process;
  private final Settings settings;

  LogsClient(HostPort node, String topic, int process, Settings settings) {
    this.node = node;
    this.topic = topic;
    this.process = process;
    this.settings = settings;
  }

  /** The producers, each made at its first use. */
  static final class Connections implements AutoCloseable {
    private final Map<String, KafkaProducer<String, Long>> producers = new TreeMap<>();
    private boolean closed;

    synchronized KafkaProducer<String, Long> producer(
        String use, Supplier<KafkaProducer<String, Long>> maker) throws RefusedException {
      if (closed) {
        throw new RefusedException("not sent: the client is closed");
      }
      return producers.computeIfAbsent(use, any -> maker.get());
    }

    synchronized void discard() {
      producers.values().forEach(each -> each.close(Duration.ZERO));
      producers.clear();
    }

    @Override
    public synchronized void close() {
      closed = true;
      discard();
    }
  }

  @Override
  protected Connections connect() {
    return new Connections();
  }

  @Override
  protected boolean isHarmless(Operation operation) {
    return List.of("poll", "committed").contains(operation.f());
  }

  @Override
  protected Object execute(Connections open, Operation operation) throws Exception {
    Object value = operation.value();
    return switch (operation.f()) {
      case "send" ->
          send(
              open.producer(
                  "send",
                  () ->
                      KafkaClient.producer(
                          node, settings.get(KafkaTarget.ACKS) == KafkaTarget.Acks.ALL)),
              (List<?>) value);
      case "transact", "abort" ->
          transaction(open, (List<?>) value, operation.f().equals("transact"));
      case "poll" -> poll((Map<?, ?>) value);
      case "commit" -> commit((Map<?, ?>) value);
      case "committed" -> committed((List<?>) value);
      default -> throw new RefusedException("unknown function " + operation.f());
    };
  }

  private TopicPartition partition(Object log) {
    return new TopicPartition(topic, Integer.parseInt((String) log) % Topic.LOG_PARTITIONS);
  }

  private static int group(Object log) {
    return Integer.parseInt((String) log) / 2;
  }

  private List<Object> send(KafkaProducer<String, Long> producer, List<?> pair)
      throws IOException, InterruptedException, RefusedException {
    String log = (String) pair.get(0);
    Long message = (Long) pair.get(1);
    return List.of(
        log,
        KafkaClient.send(
            producer, new ProducerRecord<>(topic, partition(log).partition(), log, message)),
        message);
  }

  private List<?> transaction(Connections open, List<?> messages, boolean commits)
      throws InterruptedException, RefusedException {
    KafkaProducer<String, Long> producer;
    List<Object> sent = new ArrayList<>();
    try {
      producer = open.producer("transact", this::transactional);
      producer.beginTransaction();
      for (Object each : messages) {
        sent.add(send(producer, (List<?>) each));
      }
    } catch (IOException | KafkaException | RefusedException e) {
      open.discard();
      throw new RefusedException("never committed: " + e.getMessage());
    }
    if (commits) {
      producer.commitTransaction();
      return sent;
    }
    producer.abortTransaction();
    return messages;
  }

  private KafkaProducer<String, Long> transactional() {
    KafkaProducer<String, Long> producer =
        KafkaClient.producer(
            node,
            Map.of("transactional.id", topic + "-" + process, "transaction.timeout.ms", 5_000));
    try {
      producer.initTransactions();
      return producer;
    } catch (KafkaException e) {
      producer.close(Duration.ZERO);
      throw e;
    }
  }

  private Map<String, List<List<Long>>> poll(Map<?, ?> offsets) {
    Map<TopicPartition, Long> from = new LinkedHashMap<>();
    offsets.forEach((log, offset) -> from.merge(partition(log), (Long) offset, Math::min));
    Map<String, List<List<Long>>> polled = new TreeMap<>();
    try (KafkaConsumer<String, byte[]> consumer =
        KafkaClient.consumer(
            node,
            Map.of(
                "isolation.level",
                settings.get(KafkaTarget.ISOLATION).replace('-', '_'),
                "auto.offset.reset",
                "none"))) {
      Map<TopicPartition, Long> ends = consumer.endOffsets(from.keySet());
      from.entrySet().removeIf(each -> each.getValue() >= ends.get(each.getKey()));
      consumer.assign(from.keySet());
      from.forEach(consumer::seek);
      long begun = System.nanoTime();
      while (from.keySet().stream().anyMatch(each -> consumer.position(each) < ends.get(each))
          && System.nanoTime() - begun < POLL_NANOS) {
        for (ConsumerRecord<String, byte[]> message : consumer.poll(Duration.ofMillis(100))) {
          long number = KafkaClient.number(message);
          if (offsets.get(message.key()) instanceof Long first && message.offset() >= first) {
            polled
                .computeIfAbsent(message.key(), any -> new ArrayList<>())
                .add(List.of(message.offset(), number));
          }
        }
      }
    }
    return polled;
  }

  private Map<?, ?> commit(Map<?, ?> offsets) throws RefusedException {
    if (offsets.size() != 1) {
      throw new RefusedException("not sent: a commit takes the offset of one log");
    }
    Object log = offsets.keySet().iterator().next();
    try (GroupMember member = new GroupMember(node, topic, group(log))) {
      member.commit(partition(log), (Long) offsets.get(log));
    }
    return offsets;
  }

  private Map<Object, Long> committed(List<?> logs) throws RefusedException {
    Map<Object, Long> offsets = new TreeMap<>();
    for (int group : logs.stream().map(LogsClient::group).distinct().toList()) {
      try (GroupMember member = new GroupMember(node, topic, group)) {
        for (Object log : logs.stream().filter(each -> group(each) == group).toList()) {
          member.committed(partition(log)).ifPresent(offset -> offsets.put(log, offset));
        }
      }
    }
    return offsets;
  }
}
