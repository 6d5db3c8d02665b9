package dev.ordeal.node.wire;

import dev.ordeal.node.eventual.EventualOutcome;
import dev.ordeal.node.eventual.EventualRequest;
import dev.ordeal.node.eventual.Mark;
import dev.ordeal.node.eventual.PeerMessage;
import dev.ordeal.node.eventual.Stamp;
import dev.ordeal.node.eventual.Version;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.AcceptedEntry;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Configuration;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.RequestId;
import dev.ordeal.node.store.StoreImage;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates log records and messages of every kind, with extreme numbers and strings. */
final class RandomValues {

  private final SplittableRandom random;

  /** Separate, so that the other values are the same in all versions. */
  private final SplittableRandom epochs;

  private final FormatVersion format;

  /** Generates what the format of this version can express. */
  RandomValues(long seed, FormatVersion format) {
    this.random = new SplittableRandom(seed);
    this.epochs = new SplittableRandom(seed);
    this.format = format;
  }

  LogRecord logRecord(LogRecord.Kind kind) {
    int group = random.nextInt();
    return switch (kind) {
      case PROMISED -> new LogRecord.Promised(group, ballot());
      case ACCEPTED -> new LogRecord.Accepted(group, number(), ballot(), entry());
      case LEARNED -> new LogRecord.Learned(group, number(), entry());
      case CHOSEN -> new LogRecord.Chosen(group, number());
      case SNAPSHOT ->
          new LogRecord.Snapshot(
              group,
              number(),
              random.nextLong(),
              configuration(),
              random.nextInt(9),
              ballot(),
              list(this::accepted));
      case SNAPSHOT_PART -> new LogRecord.SnapshotPart(group, number(), random.nextInt(9), part());
      case DISKS ->
          new LogRecord.Disks(
              random.nextLong(),
              random.nextBoolean(),
              list(() -> new LogRecord.KnownDisk(text(), random.nextLong())),
              epochs(),
              founders());
      case EVENTUAL -> new LogRecord.Eventual(number(), list(this::version));
      case DELETED -> new LogRecord.Deleted(group);
    };
  }

  Message message(Message.Kind kind) {
    int group = random.nextInt();
    return switch (kind) {
      case PRE_VOTE -> new Message.PreVote(group, ballot(), number());
      case PRE_VOTE_REPLY ->
          new Message.PreVoteReply(group, ballot(), random.nextBoolean(), ballot());
      case PREPARE -> new Message.Prepare(group, ballot(), number());
      case PROMISE ->
          new Message.Promise(group, ballot(), number(), list(this::accepted), number());
      case ACCEPT -> new Message.Accept(group, ballot(), number(), list(this::entry), number());
      case ACCEPTED -> new Message.Accepted(group, ballot(), number());
      case NACK -> new Message.Nack(group, ballot(), ballot());
      case HEARTBEAT -> new Message.Heartbeat(group, ballot(), number(), number());
      case HEARTBEAT_ACK -> new Message.HeartbeatAck(group, ballot(), number(), number());
      case HAND_OVER -> new Message.HandOver(group, ballot(), text());
      case LEARN -> new Message.Learn(group, number());
      case LEARN_REPLY -> new Message.LearnReply(group, number(), list(this::entry), number());
      case ASK_SNAPSHOT -> new Message.AskSnapshot(group, number(), random.nextInt(9));
      case SNAPSHOT_PART ->
          new Message.SnapshotPart(
              group,
              number(),
              random.nextLong(),
              configuration(),
              random.nextInt(9),
              random.nextInt(9),
              part());
      case INTRODUCE -> new Message.Introduce(random.nextLong(), format != FormatVersion.V3);
      case INTRODUCED ->
          new Message.Introduced(
              random.nextLong(), random.nextBoolean(), disk(), epochs(), epochs(), founders());
      case ASK_READ_SLOT ->
          new Message.AskReadSlot(
              group, number(), number(), random.nextBoolean(), new Ballot(7, "n2"));
      case READ_SLOT -> new Message.ReadSlot(group, ballot(), number(), number(), number());
      case RING_NEWS -> new Message.RingNews(number(), List.of(text(), "n2"));
      case EVENTUAL ->
          new Message.Eventual(
              new PeerMessage(group, random.nextLong(), random.nextLong(), number(), content()));
      case ASK_LEADER -> new Message.AskLeader(group);
      case LEADER_HINT -> new Message.LeaderHint(group, ballot());
      case FORWARD ->
          new Message.Forward(group, ballot(), number(), number(), number(), request(), number());
      case FORWARD_REPLY ->
          new Message.ForwardReply(group, number(), number(), optional(this::outcome), ballot());
    };
  }

  private Version version() {
    return new Version("k" + text(), optional(this::text), stamp());
  }

  private Stamp stamp() {
    return new Stamp(number(), random.nextInt(9), text());
  }

  private Mark mark() {
    return new Mark(text(), stamp(), random.nextLong());
  }

  private PeerMessage.Content content() {
    return switch (random.nextInt(7)) {
      case 5 ->
          new PeerMessage.Forward(
              number(),
              random.nextBoolean()
                  ? EventualRequest.write("k" + text(), text())
                  : EventualRequest.delete("k" + text()));
      case 6 ->
          new PeerMessage.Reply(
              number(),
              optional(() ->
                  random.nextBoolean()
                      ? new EventualOutcome.Ok(optional(this::text), optional(this::stamp), text())
                      : new EventualOutcome.Refused(one(EventualOutcome.Reason.values()), text())));
      case 0 -> new PeerMessage.Push(list(this::version));
      case 1 -> new PeerMessage.Digest(list(random::nextLong));
      case 2 ->
          new PeerMessage.Offer(random.nextInt(9), text(), optional(this::text), list(this::mark));
      case 3 -> new PeerMessage.Wanted(random.nextInt(9), optional(this::text), list(this::text));
      default -> new PeerMessage.Tombstones(one(PeerMessage.Step.values()), list(this::mark));
    };
  }

  private StoreImage.Part part() {
    return new StoreImage.Part(
        list(() -> new StoreImage.StoredValue(text(), text(), 0)),
        list(() -> new StoreImage.StoredReply(text(), number(), outcome())),
        false);
  }

  private Ballot ballot() {
    int epoch =
        format == FormatVersion.V3 ? Ballot.FIRST_EPOCH : epochs.nextInt(1, Integer.MAX_VALUE);
    return new Ballot(epoch, number(), text());
  }

  private AcceptedEntry accepted() {
    return new AcceptedEntry(number(), ballot(), entry());
  }

  private Configuration configuration() {
    return format == FormatVersion.V3 || epochs.nextBoolean()
        ? Configuration.FIRST
        : new Configuration(epochs.nextInt(2, Integer.MAX_VALUE), List.of("n1", "n4"));
  }

  private List<String> founders() {
    return format == FormatVersion.V3 ? List.of() : List.of("n1", "n2");
  }

  private long disk() {
    return format == FormatVersion.V3 ? 0 : epochs.nextLong();
  }

  private List<Integer> epochs() {
    return format == FormatVersion.V3 ? List.of() : List.of(1, 7);
  }

  private Entry entry() {
    if (format != FormatVersion.V3 && epochs.nextInt(8) == 0) {
      return new Entry.Configure(List.of("n2", "n3", "n1"));
    }
    return random.nextInt(4) == 0 ? new Entry.Noop() : new Entry.Apply(command());
  }

  private Request request() {
    return new Request(command(), random.nextBoolean() ? ReadMode.INDEX : ReadMode.LOG);
  }

  private Command command() {
    return new Command(
        optional(() -> new RequestId(text(), number())),
        switch (random.nextInt(4)) {
          case 0 -> new Op.Read(text());
          case 1 -> new Op.Write(text(), text());
          case 2 -> new Op.Cas(text(), optional(this::text), text());
          default -> new Op.Delete(text());
        });
  }

  private Outcome outcome() {
    return switch (random.nextInt(3)) {
      case 0 -> new Outcome.Ok(optional(this::text), number());
      case 1 -> new Outcome.Fail(one(Outcome.FailReason.values()), optional(this::text));
      default -> new Outcome.Unknown(one(Outcome.UnknownReason.values()));
    };
  }

  private long number() {
    return switch (random.nextInt(4)) {
      case 0 -> random.nextLong(BytesReader.NUMBER_MAX);
      case 1 -> BytesReader.NUMBER_MAX;
      default -> random.nextInt(300);
    };
  }

  private String text() {
    return one(new String[] {"", "n1", "k7", "\"täglich\"", "\u0000", "日本", "😀", "x".repeat(300)});
  }

  private <T> T one(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private <T> Optional<T> optional(Supplier<T> value) {
    return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
  }

  private <T> List<T> list(Supplier<T> element) {
    return Stream.generate(element).limit(random.nextInt(5)).toList();
  }
}
