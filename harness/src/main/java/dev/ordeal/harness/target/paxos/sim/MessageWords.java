package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.harness.target.MessageText;
import dev.ordeal.harness.target.MessageText.Weight;
import dev.ordeal.node.paxos.AcceptedEntry;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes the messages of a group for a diagram that follows one key. */
final class MessageWords {
  private final String key;

  MessageWords(String key) {
    this.key = key;
  }

  MessageText of(Message message) {
    return switch (message.kind()) {
      case PREPARE -> {
        Message.Prepare prepare = (Message.Prepare) message;
        yield essential(
            "prepare " + prepare.ballot(),
            "Asks for a promise of ballot %s, from slot %s on"
                .formatted(prepare.ballot(), prepare.fromSlot()));
      }
      case PROMISE -> promise((Message.Promise) message);
      case ACCEPT -> {
        Message.Accept accept = (Message.Accept) message;
        yield entries(
            "accept",
            "Asks to accept at ballot " + accept.ballot(),
            accept.firstSlot(),
            accept.entries());
      }
      case LEARN_REPLY -> {
        Message.LearnReply reply = (Message.LearnReply) message;
        yield entries("chosen", "Reports as chosen", reply.firstSlot(), reply.entries());
      }
      case NACK -> {
        Message.Nack nack = (Message.Nack) message;
        yield essential(
            "refuse " + nack.rejected(),
            "Refuses ballot %s, because it promised %s"
                .formatted(nack.rejected(), nack.promised()));
      }
      case ACCEPTED -> {
        Message.Accepted accepted = (Message.Accepted) message;
        yield routine(
            "accepted ≤ " + accepted.upTo(),
            "Has accepted all slots up to %s at ballot %s"
                .formatted(accepted.upTo(), accepted.ballot()));
      }
      case HEARTBEAT -> {
        Message.Heartbeat heartbeat = (Message.Heartbeat) message;
        yield routine(
            "still leading?",
            "Heartbeat of ballot %s, chosen up to slot %s, probe %s"
                .formatted(heartbeat.ballot(), heartbeat.chosenUpTo(), heartbeat.probe()));
      }
      case HEARTBEAT_ACK -> {
        Message.HeartbeatAck ack = (Message.HeartbeatAck) message;
        yield routine(
            "yes", "Follows ballot %s, answer to probe %s".formatted(ack.ballot(), ack.probe()));
      }
      case HAND_OVER -> {
        Message.HandOver handOver = (Message.HandOver) message;
        yield essential(
            "hand over to " + handOver.next(),
            "Has ended ballot %s, so that %s can lead"
                .formatted(handOver.ballot(), handOver.next()));
      }
      case FORWARD -> {
        Op op = ((Message.Forward) message).request().command().op();
        yield new MessageText(
            "forward " + words(op),
            "Passes on a client's request: " + words(op),
            isOwn(op) ? Weight.ROUTINE : Weight.OTHER);
      }
      case FORWARD_REPLY -> routine("reply", "Answers a request that was passed on");
      case RING_NEWS ->
          routine(
              "ring", "Tells the members of the ring: " + ((Message.RingNews) message).members());
      case ASK_READ_SLOT ->
          routine("may I read?", "Asks which slot it must have applied before it answers a read");
      case READ_SLOT -> {
        long slot = ((Message.ReadSlot) message).slot();
        yield routine("read at " + slot, "Allows reads once slot " + slot + " is applied");
      }
      case SNAPSHOT_PART ->
          essential("snapshot", "Sends a part of the state of the group, which may have the key");
      case PRE_VOTE,
          PRE_VOTE_REPLY,
          LEARN,
          ASK_SNAPSHOT,
          ASK_LEADER,
          LEADER_HINT,
          INTRODUCE,
          INTRODUCED,
          EVENTUAL ->
          new MessageText(
              message.kind().name().toLowerCase(Locale.ROOT), message.toString(), Weight.OTHER);
    };
  }

  private static MessageText essential(String label, String details) {
    return new MessageText(label, details, Weight.ESSENTIAL);
  }

  private static MessageText routine(String label, String details) {
    return new MessageText(label, details, Weight.ROUTINE);
  }

  private MessageText promise(Message.Promise promise) {
    List<String> accepted = new ArrayList<>();
    String own = "";
    for (AcceptedEntry each : promise.accepted()) {
      accepted.add("slot " + each.slot() + " at " + each.ballot() + ": " + words(each.entry()));
      own = isOwn(each.entry()) ? ": " + words(each.entry()) : own;
    }
    return essential(
        "promise" + own,
        "Promises ballot %s and has accepted %s above slot %s"
            .formatted(
                promise.ballot(),
                accepted.isEmpty() ? "nothing" : String.join(", ", accepted),
                promise.chosenUpTo()));
  }

  /**
   * Names the last entry for the key. If there is none, names a no-op, which may have taken the
   * place of one.
   */
  private MessageText entries(String verb, String details, long firstSlot, List<Entry> entries) {
    List<String> all = new ArrayList<>();
    String named = null;
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      all.add("slot " + (firstSlot + i) + ": " + words(entry));
      if (isOwn(entry) || (named == null && entry.kind() == Entry.Kind.NOOP)) {
        named = words(entry);
      }
    }
    return new MessageText(
        verb + " " + (named == null ? "others" : named),
        details + " " + (all.isEmpty() ? "nothing" : String.join(", ", all)),
        named == null ? Weight.OTHER : Weight.ESSENTIAL);
  }

  private boolean isOwn(Entry entry) {
    return entry instanceof Entry.Apply apply && isOwn(apply.command().op());
  }

  /** Whether an operation concerns the key, or a part of it in a transaction. */
  private boolean isOwn(Op op) {
    return op.key().equals(key) || op.key().startsWith(TransactionMapping.tag(key));
  }

  private String words(Entry entry) {
    return entry instanceof Entry.Apply apply ? words(apply.command().op()) : "no-op";
  }

  /** Describes an operation. Leaves out its key if the diagram follows that one. */
  private String words(Op op) {
    if (op instanceof Op.Transaction transaction) {
      return transaction.steps().stream().map(this::words).collect(Collectors.joining(", "));
    }
    String what = op.key().equals(key) ? op.word() : op.word() + " " + op.key();
    if (op instanceof Op.Write write) {
      return what + " " + write.value();
    }
    if (op instanceof Op.Update update && !update.argument().equals(Change.NO_ARGUMENT)) {
      return what + " " + update.argument();
    }
    return op instanceof Op.Cas cas
        ? what + " " + cas.expected().orElse("nothing") + "→" + cas.value()
        : what;
  }
}
