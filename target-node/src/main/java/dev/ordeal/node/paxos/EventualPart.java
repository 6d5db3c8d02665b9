package dev.ordeal.node.paxos;

import dev.ordeal.node.eventual.Effects;
import dev.ordeal.node.eventual.EventualKeys;
import dev.ordeal.node.eventual.EventualOutcome;
import dev.ordeal.node.eventual.EventualOutcome.Reason;
import dev.ordeal.node.eventual.EventualRules;
import dev.ordeal.node.eventual.EventualSettings;
import dev.ordeal.node.eventual.PeerMessage;
import dev.ordeal.node.eventual.StampClock;
import dev.ordeal.node.eventual.Version;
import dev.ordeal.node.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Connects the keys without consensus to the inputs, outputs and log of their node.
 *
 * <p>A node whose format older programs must understand keeps such keys in its log, but does not
 * serve them.
 */
final class EventualPart {

  private final Groups groups;
  private final boolean isServing;
  private final int partSize;

  /** Empty if the node neither serves such keys nor has any in its log. */
  private final Optional<EventualKeys> keys;

  EventualPart(
      NodeSettings settings, Ring ring, Groups groups, List<LogRecord> recovered, long nanos) {
    this.groups = groups;
    this.isServing = settings.eventual().isPresent();
    this.partSize = settings.retention().partSize();
    if (isServing || recovered.stream().anyMatch(LogRecord.Eventual.class::isInstance)) {
      EventualKeys all =
          new EventualKeys(
              settings.node(),
              settings.incarnation(),
              settings
                  .eventual()
                  .orElse(new EventualSettings(StampClock.HYBRID, EventualRules.CORRECT)),
              ring,
              new NodeEffects(groups),
              nanos);
      for (LogRecord each : recovered) {
        if (each instanceof LogRecord.Eventual record) {
          all.restore(record.clockMillis(), record.versions());
        }
      }
      keys = Optional.of(all);
    } else {
      keys = Optional.empty();
    }
  }

  private record NodeEffects(Groups groups) implements Effects {
    @Override
    public long persist(List<Version> versions) {
      return groups.log(new LogRecord.Eventual(0, versions));
    }

    @Override
    public void send(String to, PeerMessage message, long afterTicket) {
      groups.send(to, new Message.Eventual(message), afterTicket);
    }

    @Override
    public void answer(long call, EventualOutcome outcome, long afterTicket) {
      groups.answerClient(new Output.EventualAnswer(call, outcome, afterTicket));
    }
  }

  private boolean isActive() {
    return isServing && groups.isAdmitted();
  }

  void beginStep(Now time) {
    keys.ifPresent(all -> all.beginStep(time.nanos(), time.wallMillis()));
  }

  void submit(Input.SubmitEventual submit) {
    if (isActive()) {
      keys.ifPresent(all -> all.submit(submit.call(), submit.request()));
    } else {
      EventualOutcome refused =
          isServing
              ? new EventualOutcome.Refused(
                  Reason.NOT_READY, "this node does not know yet whether it lost its data")
              : new EventualOutcome.Refused(
                  Reason.UPGRADING, "keys without consensus need format 4");
      groups.answerClient(new Output.EventualAnswer(submit.call(), refused, 0));
    }
  }

  void receive(String from, Message.Eventual message) {
    if (isActive()) {
      keys.ifPresent(all -> all.receive(from, message.message()));
    }
  }

  void tick() {
    if (isActive()) {
      keys.ifPresent(EventualKeys::tick);
    }
  }

  long wakeAt() {
    return isActive() ? keys.map(EventualKeys::wakeAt).orElse(Long.MAX_VALUE) : Long.MAX_VALUE;
  }

  /** The records of all keys for a new log, partition by partition. */
  List<Supplier<List<LogRecord>>> snapshots() {
    List<Supplier<List<LogRecord>>> snapshots = new ArrayList<>();
    keys.filter(all -> all.clockMillis() > 0)
        .ifPresent(all -> {
          snapshots.add(() -> List.of(new LogRecord.Eventual(all.clockMillis(), List.of())));
          for (int group : all.partitions()) {
            snapshots.add(() -> snapshot(all, group));
          }
        });
    return snapshots;
  }

  private List<LogRecord> snapshot(EventualKeys all, int group) {
    List<LogRecord> records = new ArrayList<>();
    for (List<Version> part : all.snapshot(group, partSize)) {
      records.add(new LogRecord.Eventual(0, part));
    }
    return records;
  }
}
