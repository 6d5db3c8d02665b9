package dev.ordeal.node.wire;

import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.Request;

/** Reads the fields of each kind of message, as {@link MessageWriter} writes them. */
final class MessageReader {

  private MessageReader() {}

  static Message read(BytesReader in, Message.Kind kind, int group) throws MalformedException {
    return switch (kind) {
      case PRE_VOTE -> new Message.PreVote(group, ballot(in), in.number());
      case PRE_VOTE_REPLY -> new Message.PreVoteReply(group, ballot(in), in.flag(), ballot(in));
      case PREPARE -> new Message.Prepare(group, ballot(in), in.number());
      case PROMISE ->
          new Message.Promise(
              group,
              ballot(in),
              in.number(),
              in.list(CommandCodec::readAcceptedEntry),
              in.number());
      case ACCEPT ->
          new Message.Accept(
              group, ballot(in), in.number(), in.list(CommandCodec::readEntry), in.number());
      case ACCEPTED -> new Message.Accepted(group, ballot(in), in.number());
      case NACK -> new Message.Nack(group, ballot(in), ballot(in));
      case HEARTBEAT -> new Message.Heartbeat(group, ballot(in), in.number(), in.number());
      case HEARTBEAT_ACK -> new Message.HeartbeatAck(group, ballot(in), in.number(), in.number());
      case HAND_OVER -> new Message.HandOver(group, ballot(in), in.text());
      case LEARN -> new Message.Learn(group, in.number());
      case LEARN_REPLY ->
          new Message.LearnReply(group, in.number(), in.list(CommandCodec::readEntry), in.number());
      case ASK_SNAPSHOT -> new Message.AskSnapshot(group, in.number(), part(in));
      case SNAPSHOT_PART ->
          new Message.SnapshotPart(
              group,
              in.number(),
              in.i64(),
              CommandCodec.readConfiguration(in),
              part(in),
              part(in),
              StoreImageCodec.read(in));
      case INTRODUCE -> DiskCodec.readIntroduce(in);
      case INTRODUCED -> DiskCodec.readIntroduced(in);
      case RING_NEWS -> new Message.RingNews(in.number(), in.list(BytesReader::text));
      case ASK_READ_SLOT ->
          new Message.AskReadSlot(group, in.number(), in.number(), in.flag(), ballot(in));
      case READ_SLOT ->
          new Message.ReadSlot(group, ballot(in), in.number(), in.number(), in.number());
      case EVENTUAL -> new Message.Eventual(EventualCodec.readMessage(in, group));
      case ASK_LEADER -> new Message.AskLeader(group);
      case LEADER_HINT -> new Message.LeaderHint(group, ballot(in));
      case FORWARD ->
          new Message.Forward(
              group, ballot(in), in.number(), in.number(), in.number(), request(in), in.number());
      case FORWARD_REPLY ->
          new Message.ForwardReply(
              group, in.number(), in.number(), in.optional(OutcomeCodec::read), ballot(in));
    };
  }

  private static Ballot ballot(BytesReader in) throws MalformedException {
    return CommandCodec.readBallot(in);
  }

  private static int part(BytesReader in) throws MalformedException {
    int part = in.i32();
    if (part < 0) {
      throw in.malformed("the number of a part", Integer.toString(part));
    }
    return part;
  }

  private static Request request(BytesReader in) throws MalformedException {
    var command = CommandCodec.readCommand(in);
    int mode = in.u8();
    return switch (mode) {
      case 0 -> new Request(command, ReadMode.INDEX);
      case 1 -> new Request(command, ReadMode.LOG);
      case 2 -> new Request(command, ReadMode.LEASE);
      case 3 -> new Request(command, ReadMode.LOCAL);
      default -> throw in.malformed("a read mode from 0 to 3", Integer.toString(mode));
    };
  }
}
