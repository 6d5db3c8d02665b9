package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.workload.RefusedException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A consumer that joins a group for one operation. Only among members do offsets never go back: a
 * broker refuses a late commit of an earlier generation, and a deposed coordinator lets nobody
 * join.
 */
final class GroupMember implements AutoCloseable, ConsumerRebalanceListener {
  private static final long JOIN_NANOS = 10_000_000_000L;

  private final KafkaConsumer<String, byte[]> consumer;
  private final String topic;
  private boolean hasJoined;

  GroupMember(HostPort node, String topic, int group) {
    this.topic = topic;
    this.consumer =
        KafkaClient.consumer(
            node,
            Map.of(
                "group.id",
                topic + "-" + group,
                "session.timeout.ms",
                6_000,
                "heartbeat.interval.ms",
                100));
  }

  /** Returns the group's offset of a partition. */
  Optional<Long> committed(TopicPartition partition) throws RefusedException {
    if (!hasJoined) {
      consumer.subscribe(List.of(topic), this);
    }
    for (long begun = System.nanoTime(); !hasJoined; consumer.poll(Duration.ofMillis(20))) {
      if (System.nanoTime() - begun > JOIN_NANOS) {
        throw new RefusedException("cannot join the group");
      }
    }
    return Optional.ofNullable(consumer.committed(Set.of(partition)).get(partition))
        .map(OffsetAndMetadata::offset);
  }

  /** Commits an offset, unless the group is further already. */
  void commit(TopicPartition partition, long offset) throws RefusedException {
    if (committed(partition).filter(present -> present >= offset).isEmpty()) {
      if (!consumer.assignment().contains(partition)) {
        throw new RefusedException("another member has the partition");
      }
      consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
    }
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
    hasJoined = true;
    consumer.pause(partitions);
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    hasJoined = false;
  }

  @Override
  public void close() {
    consumer.close();
  }
}
