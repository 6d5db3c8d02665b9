package dev.ordeal.node.wire;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes peer messages: type u8, group i32, then the fields in the order of the record.
 *
 * <p>Several messages in one frame follow each other without separators. The transport adds a
 * length and a checksum.
 */
public final class MessageCodec {

  /** By type on the wire; null for unknown types. */
  private static final Message.Kind[] KINDS = kinds();

  private MessageCodec() {}

  /** Encodes a message. */
  public static byte[] encode(Message message, FormatVersion format) {
    return encodeAll(List.of(message), format);
  }

  /** Encodes the messages of one frame, in order. */
  public static byte[] encodeAll(List<Message> messages, FormatVersion format) {
    BytesWriter out = new BytesWriter(format);
    for (int i = 0; i < messages.size(); i++) {
      write(out, messages.get(i));
    }
    return out.toBytes();
  }

  private static void write(BytesWriter out, Message message) {
    MessageWriter.write(out.u8(type(message.kind())).i32(message.group()), message);
  }

  /**
   * Decodes a message.
   *
   * @throws MalformedException if the bytes are not exactly one message
   */
  public static Message decode(byte[] bytes, FormatVersion format) throws MalformedException {
    BytesReader in = new BytesReader(bytes, "peer message", format, StringInterner.NONE);
    Message message = read(in);
    in.end();
    return message;
  }

  /**
   * Decodes the messages of one frame, in order.
   *
   * @throws MalformedException if the bytes are not complete messages
   */
  public static List<Message> decodeAll(byte[] bytes, FormatVersion format)
      throws MalformedException {
    return decodeAll(bytes, format, StringInterner.NONE);
  }

  /** Decodes the messages of one frame and interns their strings. */
  public static List<Message> decodeAll(byte[] bytes, FormatVersion format, StringInterner texts)
      throws MalformedException {
    return decodeAll(new BytesReader(bytes, "peer message", format, texts));
  }

  private static List<Message> decodeAll(BytesReader in) throws MalformedException {
    List<Message> messages = new ArrayList<>(1);
    while (!in.isAtEnd()) {
      messages.add(read(in));
    }
    return messages;
  }

  private static Message read(BytesReader in) throws MalformedException {
    int type = in.u8();
    int group = in.i32();
    if (KINDS[type] == null) {
      throw in.malformed("a known message type", Integer.toString(type));
    }
    return readFields(in, KINDS[type], group);
  }

  private static Message.Kind[] kinds() {
    Message.Kind[] kinds = new Message.Kind[1 << Byte.SIZE];
    for (Message.Kind kind : Message.Kind.values()) {
      kinds[type(kind)] = kind;
    }
    return kinds;
  }

  private static Message readFields(BytesReader in, Message.Kind kind, int group)
      throws MalformedException {
    try {
      return MessageReader.read(in, kind, group);
    } catch (IllegalArgumentException e) {
      throw in.malformed("fields that make a " + kind, e.getMessage());
    }
  }

  /** The types on the wire, which must not change within a version. */
  private static int type(Message.Kind kind) {
    return switch (kind) {
      case PRE_VOTE -> 1;
      case PRE_VOTE_REPLY -> 2;
      case PREPARE -> 3;
      case PROMISE -> 4;
      case ACCEPT -> 5;
      case ACCEPTED -> 6;
      case NACK -> 7;
      case HEARTBEAT -> 8;
      case HEARTBEAT_ACK -> 9;
      case LEARN -> 10;
      case LEARN_REPLY -> 11;
      case ASK_LEADER -> 12;
      case LEADER_HINT -> 13;
      case FORWARD -> 14;
      case FORWARD_REPLY -> 15;
      case ASK_SNAPSHOT -> 16;
      case SNAPSHOT_PART -> 17;
      case INTRODUCE -> 18;
      case INTRODUCED -> 19;
      case ASK_READ_SLOT -> 20;
      case READ_SLOT -> 21;
      case RING_NEWS -> 22;
      case EVENTUAL -> 23;
      case HAND_OVER -> 24;
    };
  }
}
