package dev.ordeal.node.wire;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.Request;

/** Writes the fields of each kind of message; {@link MessageReader} reads them. */
final class MessageWriter {

  private MessageWriter() {}

  static void write(BytesWriter out, Message message) {
    switch (message.kind()) {
      case PRE_VOTE -> preVote(out, (Message.PreVote) message);
      case PRE_VOTE_REPLY -> preVoteReply(out, (Message.PreVoteReply) message);
      case PREPARE -> prepare(out, (Message.Prepare) message);
      case PROMISE -> promise(out, (Message.Promise) message);
      case ACCEPT -> accept(out, (Message.Accept) message);
      case ACCEPTED -> accepted(out, (Message.Accepted) message);
      case NACK -> nack(out, (Message.Nack) message);
      case HEARTBEAT -> heartbeat(out, (Message.Heartbeat) message);
      case HEARTBEAT_ACK -> heartbeatAck(out, (Message.HeartbeatAck) message);
      case HAND_OVER -> {
        Message.HandOver handOver = (Message.HandOver) message;
        ballot(out, handOver.ballot());
        out.text(handOver.next());
      }
      case LEARN -> out.i64(((Message.Learn) message).fromSlot());
      case LEARN_REPLY -> learnReply(out, (Message.LearnReply) message);
      case ASK_SNAPSHOT -> {
        Message.AskSnapshot ask = (Message.AskSnapshot) message;
        out.i64(ask.slot()).i32(ask.part());
      }
      case SNAPSHOT_PART -> snapshotPart(out, (Message.SnapshotPart) message);
      case INTRODUCE -> DiskCodec.write(out, (Message.Introduce) message);
      case INTRODUCED -> DiskCodec.write(out, (Message.Introduced) message);
      case RING_NEWS -> {
        Message.RingNews news = (Message.RingNews) message;
        out.i64(news.slot()).list(news.members(), BytesWriter::text);
      }
      case ASK_READ_SLOT -> {
        Message.AskReadSlot ask = (Message.AskReadSlot) message;
        out.i64(ask.incarnation()).i64(ask.question()).u8(ask.byLease() ? 1 : 0);
        ballot(out, ask.leading());
      }
      case READ_SLOT -> {
        Message.ReadSlot reply = (Message.ReadSlot) message;
        ballot(out, reply.ballot());
        out.i64(reply.incarnation()).i64(reply.question()).i64(reply.slot());
      }
      case EVENTUAL -> EventualCodec.writeMessage(out, ((Message.Eventual) message).message());
      case ASK_LEADER -> {}
      case LEADER_HINT -> ballot(out, ((Message.LeaderHint) message).leading());
      case FORWARD -> forward(out, (Message.Forward) message);
      case FORWARD_REPLY -> forwardReply(out, (Message.ForwardReply) message);
    }
  }

  private static void ballot(BytesWriter out, Ballot ballot) {
    CommandCodec.writeBallot(out, ballot);
  }

  private static void preVote(BytesWriter out, Message.PreVote preVote) {
    ballot(out, preVote.ballot());
    out.i64(preVote.chosenUpTo());
  }

  private static void snapshotPart(BytesWriter out, Message.SnapshotPart part) {
    out.i64(part.slot()).i64(part.hash());
    CommandCodec.writeConfiguration(out, part.configuration());
    out.i32(part.part()).i32(part.parts());
    StoreImageCodec.write(out, part.content());
  }

  private static void preVoteReply(BytesWriter out, Message.PreVoteReply reply) {
    ballot(out, reply.ballot());
    ballot(out.u8(reply.granted() ? 1 : 0), reply.promised());
  }

  private static void prepare(BytesWriter out, Message.Prepare prepare) {
    ballot(out, prepare.ballot());
    out.i64(prepare.fromSlot());
  }

  private static void promise(BytesWriter out, Message.Promise promise) {
    ballot(out, promise.ballot());
    out.i64(promise.fromSlot())
        .list(promise.accepted(), CommandCodec::writeAcceptedEntry)
        .i64(promise.chosenUpTo());
  }

  private static void accept(BytesWriter out, Message.Accept accept) {
    ballot(out, accept.ballot());
    out.i64(accept.firstSlot())
        .list(accept.entries(), CommandCodec::writeEntry)
        .i64(accept.chosenUpTo());
  }

  private static void accepted(BytesWriter out, Message.Accepted accepted) {
    ballot(out, accepted.ballot());
    out.i64(accepted.upTo());
  }

  private static void nack(BytesWriter out, Message.Nack nack) {
    ballot(out, nack.rejected());
    ballot(out, nack.promised());
  }

  private static void heartbeat(BytesWriter out, Message.Heartbeat heartbeat) {
    ballot(out, heartbeat.ballot());
    out.i64(heartbeat.chosenUpTo()).i64(heartbeat.probe());
  }

  private static void heartbeatAck(BytesWriter out, Message.HeartbeatAck ack) {
    ballot(out, ack.ballot());
    out.i64(ack.probe()).i64(ack.chosenUpTo());
  }

  private static void learnReply(BytesWriter out, Message.LearnReply reply) {
    out.i64(reply.firstSlot())
        .list(reply.entries(), CommandCodec::writeEntry)
        .i64(reply.chosenUpTo());
  }

  private static void forward(BytesWriter out, Message.Forward forward) {
    ballot(out, forward.leading());
    out.i64(forward.incarnation()).i64(forward.attempt()).i64(forward.doneBelow());
    request(out, forward.request());
    out.i64(forward.timeoutNanos());
  }

  private static void request(BytesWriter out, Request request) {
    CommandCodec.writeCommand(out, request.command());
    boolean isOld = out.format() == FormatVersion.V3;
    switch (request.readMode()) {
      case INDEX -> out.u8(0);
      case LOG -> out.u8(1);
      // An older program knows only the first two. An index read is right for each of the others.
      case LEASE -> out.u8(isOld ? 0 : 2);
      case LOCAL -> out.u8(isOld ? 0 : 3);
    }
  }

  private static void forwardReply(BytesWriter out, Message.ForwardReply reply) {
    out.i64(reply.incarnation())
        .i64(reply.attempt())
        .optional(reply.outcome(), OutcomeCodec::write);
    ballot(out, reply.leading());
  }
}
