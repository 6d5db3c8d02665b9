package dev.ordeal.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.RequestId;
import dev.ordeal.node.store.StoreImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CodecTests {

  private interface Decode {
    Object decode(byte[] bytes) throws MalformedException;
  }

  private static final int SEEDS = 400;
  private static final FormatVersion CURRENT = FormatVersion.CURRENT;

  @ParameterizedTest
  @EnumSource
  void a_log_record_reads_back_as_it_was_written(LogRecord.Kind kind) throws IOException {
    for (long seed = 0; seed < SEEDS; seed++) {
      for (FormatVersion format : FormatVersion.values()) {
        LogRecord record = new RandomValues(seed, format).logRecord(kind);

        assertThat(LogRecordCodec.decode(LogRecordCodec.encode(record, format), format))
            .isEqualTo(record);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_message_reads_back_as_it_was_written(Message.Kind kind) throws IOException {
    for (long seed = 0; seed < SEEDS; seed++) {
      for (FormatVersion format : FormatVersion.values()) {
        Message message = new RandomValues(seed, format).message(kind);

        assertThat(MessageCodec.decode(MessageCodec.encode(message, format), format))
            .isEqualTo(message);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_change_reads_back_as_it_was_written(Change change) throws IOException {
    Entry entry = new Entry.Apply(Command.of(new Op.Update("k", change, "[1]")));
    for (FormatVersion format : FormatVersion.values()) {
      LogRecord record = new LogRecord.Learned(1, 2, entry);
      byte[] bytes = LogRecordCodec.encode(record, format);

      assertThat(LogRecordCodec.decode(bytes, format)).isEqualTo(record);
      assertThat(new String(bytes, StandardCharsets.US_ASCII)).contains(change.name());
    }
  }

  @ParameterizedTest
  @EnumSource
  void versions_and_transactions_read_back_as_they_were_written(FormatVersion format)
      throws IOException {
    for (LogRecord record : versionedRecords()) {
      assertThat(LogRecordCodec.decode(LogRecordCodec.encode(record, format), format))
          .isEqualTo(record);
    }
    assertThat(MessageCodec.decode(MessageCodec.encode(versionedReply(), format), format))
        .isEqualTo(versionedReply());
  }

  @Test
  void a_transaction_in_another_one_is_refused() {
    byte[] command = {1, 0};
    byte[] nested = {6, 0, 0, 0, 1, 6, 0, 0, 0, 1, 0, 0, 0, 0, 1, 'k'};
    byte[] record = new BytesWriter().u8(3).i32(0).i64(1).toBytes();
    byte[] bytes = Arrays.copyOf(record, record.length + command.length + nested.length);
    System.arraycopy(command, 0, bytes, record.length, command.length);
    System.arraycopy(nested, 0, bytes, record.length + command.length, nested.length);

    assertThatThrownBy(() -> LogRecordCodec.decode(bytes, CURRENT))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("expected an operation type 0 to 5, found 6");
  }

  private static List<LogRecord> versionedRecords() {
    Op check = new Op.CasVersion("{a}x", Long.MAX_VALUE, Optional.empty());
    Op cas = new Op.CasVersion("{a}y", 0, Optional.of("5"));
    return List.of(
        new LogRecord.Learned(1, 2, new Entry.BeginVersions()),
        new LogRecord.Learned(1, 3, new Entry.Apply(Command.of(cas))),
        new LogRecord.Learned(
            1,
            4,
            new Entry.Apply(
                Command.of(
                    new RequestId("c", 7),
                    new Op.Transaction(List.of(check, cas, new Op.Delete("{a}z")))))),
        new LogRecord.SnapshotPart(
            1,
            4,
            0,
            new StoreImage.Part(
                List.of(new StoreImage.StoredValue("{a}y", "5", 3)),
                List.of(new StoreImage.StoredReply("c", 7, new Outcome.Ok(Optional.of("[]"), 4))),
                true)),
        new LogRecord.SnapshotPart(1, 4, 0, new StoreImage.Part(List.of(), List.of(), true)));
  }

  private static Message versionedReply() {
    return new Message.ForwardReply(
        1, 2, 3, Optional.of(new Outcome.Ok(Optional.of("5"), 9, 3)), Ballot.ZERO);
  }

  @ParameterizedTest
  @EnumSource
  void a_cut_or_lengthened_message_is_refused(Message.Kind kind) {
    byte[] bytes = MessageCodec.encode(new RandomValues(7, CURRENT).message(kind), CURRENT);

    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> MessageCodec.decode(cut, CURRENT))
          .isInstanceOf(MalformedException.class)
          .hasMessageContaining("malformed peer message at byte");
    }
    assertThatThrownBy(() -> MessageCodec.decode(Arrays.copyOf(bytes, bytes.length + 1), CURRENT))
        .hasMessageContaining("expected the end, found 1 more bytes");
  }

  @Test
  void messages_of_one_frame_are_decoded_in_order() throws IOException {
    for (long seed = 0; seed < SEEDS; seed++) {
      RandomValues random = new RandomValues(seed, CURRENT);
      List<Message> messages = new ArrayList<>();
      for (Message.Kind kind : Message.Kind.values()) {
        messages.add(random.message(kind));
      }
      Collections.shuffle(messages, new Random(seed));
      List<Message> some = messages.subList(0, (int) seed % (messages.size() + 1));

      assertThat(MessageCodec.decodeAll(MessageCodec.encodeAll(some, CURRENT), CURRENT))
          .isEqualTo(some);
    }
  }

  @Test
  void a_frame_of_one_message_equals_the_message_and_half_of_one_is_refused() throws IOException {
    Message ack = new Message.HeartbeatAck(1, new Ballot(2, "n1"), 3, 4);
    byte[] alone = MessageCodec.encode(ack, CURRENT);
    byte[] twice = MessageCodec.encodeAll(List.of(ack, ack), CURRENT);

    assertThat(MessageCodec.encodeAll(List.of(ack), CURRENT)).isEqualTo(alone);
    for (int length = alone.length + 1; length < twice.length; length++) {
      byte[] cut = Arrays.copyOf(twice, length);
      assertThatThrownBy(() -> MessageCodec.decodeAll(cut, CURRENT))
          .isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void random_and_damaged_bytes_are_read_or_refused_but_never_anything_else() {
    SplittableRandom random = new SplittableRandom(3);
    int refused = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes;
      if (random.nextBoolean()) {
        bytes = new byte[random.nextInt(60)];
        random.nextBytes(bytes);
        if (bytes.length > 0) {
          bytes[0] = (byte) random.nextInt(17);
        }
      } else {
        Message.Kind[] kinds = Message.Kind.values();
        bytes =
            MessageCodec.encode(
                new RandomValues(i, CURRENT).message(kinds[i % kinds.length]), CURRENT);
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      }
      refused += refuses(each -> MessageCodec.decode(each, CURRENT), bytes) ? 1 : 0;
      refused += refuses(each -> MessageCodec.decodeAll(each, CURRENT), bytes) ? 1 : 0;
      refused += refuses(each -> LogRecordCodec.decode(each, CURRENT), bytes) ? 1 : 0;
    }
    assertThat(refused).isGreaterThan(15_000);
  }

  @Test
  void a_length_beyond_the_bytes_allocates_nothing() {
    byte[] huge = new BytesWriter().u8(11).i32(0).i64(1).i32(Integer.MAX_VALUE).toBytes();

    assertThatThrownBy(() -> MessageCodec.decode(huge, CURRENT))
        .hasMessageContaining("expected at most 0 for the length of elements, found 2147483647");
  }

  @Test
  void unpaired_surrogates_are_refused() {
    var record = new LogRecord.Learned(0, 1, new Entry.Apply(Command.of(new Op.Read("\ud800"))));

    assertThatThrownBy(() -> LogRecordCodec.encode(record))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("unpaired surrogate");
  }

  @Test
  void text_must_be_utf8_and_may_contain_the_replacement_character() throws MalformedException {
    String replacement = Character.toString(0xFFFD);
    byte[] bytes = new BytesWriter().text(replacement).toBytes();
    assertThat(new BytesReader(bytes, "text").text()).isEqualTo(replacement);

    bytes[bytes.length - 1] = 'a';
    assertThatThrownBy(() -> new BytesReader(bytes, "text").text())
        .hasMessageContaining("UTF-8 text");
  }

  @Test
  void the_previous_version_cannot_express_a_later_epoch() {
    LogRecord record = new LogRecord.Promised(0, new Ballot(2, 3, "n1"));

    assertThatThrownBy(() -> LogRecordCodec.encode(record, FormatVersion.V3))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no epoch for ballot 2/3.n1");
  }

  /**
   * Compares the formats with recorded bytes, because other nodes and old logs use them. {@code
   * -Dgolden.rewrite=true} rewrites the file; any difference is an incompatible change.
   */
  @ParameterizedTest
  @EnumSource
  void formats_are_those_of_the_golden_files(FormatVersion format) throws IOException {
    List<String> lines = new ArrayList<>();
    for (long seed = 1; seed <= 4; seed++) {
      for (LogRecord.Kind kind : LogRecord.Kind.values()) {
        LogRecord record = new RandomValues(seed, format).logRecord(kind);
        byte[] bytes = LogRecordCodec.encode(record, format);
        lines.add("record " + kind + " " + HexFormat.of().formatHex(bytes));
      }
      for (Message.Kind kind : Message.Kind.values()) {
        byte[] bytes = MessageCodec.encode(new RandomValues(seed, format).message(kind), format);
        lines.add("message " + kind + " " + HexFormat.of().formatHex(bytes));
      }
    }

    for (LogRecord record : versionedRecords()) {
      byte[] bytes = LogRecordCodec.encode(record, format);
      lines.add("versions " + record.kind() + " " + HexFormat.of().formatHex(bytes));
    }
    byte[] reply = MessageCodec.encode(versionedReply(), format);
    lines.add("versions FORWARD_REPLY " + HexFormat.of().formatHex(reply));

    String name = "codec-v" + format.wire() + ".golden";
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.write(Path.of("src/test/resources/dev/ordeal/node/wire", name), lines);
    }
    assertThat(lines).isEqualTo(golden(name));
  }

  private static List<String> golden(String name) throws IOException {
    try (InputStream in = CodecTests.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static boolean refuses(Decode decode, byte[] bytes) {
    try {
      decode.decode(bytes);
      return false;
    } catch (MalformedException e) {
      return true;
    }
  }
}
