package dev.ordeal.report.page;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.report.CompletionKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Compresses all operations so that a million of them fit into a page. {@code operations.js}
 * decodes and draws them.
 *
 * <p>Each client has a lane. After an operation with an unknown outcome, a new process replaces the
 * old one and takes over its lane. The stream is a deflated sequence of events. Numbers are in base
 * 128, the lowest digit first, and all digits except the last have 128 added:
 *
 * <pre>
 * event   := lane * 8 + type, microseconds since the previous event, rest
 * type 0  : invocation; rest := f, key, value
 * type 1-4: completion: ok, refused, fail, info; rest := value
 * type 5  : new process in the lane; rest := process, node
 * f, key, node := index of a text; the next unused index is followed by a new text
 * text    := length in bytes, UTF-8
 * value   := 0 null | 1 integer (zigzag) | 2 text | 3 value value | 4 same as in the invocation
 * </pre>
 */
final class OperationStream {
  /** The limit for the compressed stream before base 64; further operations are left out. */
  private static final int BYTES_MAX = 8 << 20;

  private static final int VALUE_LENGTH_MAX = 32;
  private static final int BUFFER = 1 << 16;
  private static final int MICRO = 1_000;
  private static final int TYPE_PROCESS = 5;

  /** An operation that has not completed yet. */
  private record Open(int lane, Object value) {}

  /**
   * The finished stream.
   *
   * @param base64 the compressed stream in base 64
   * @param lanes the number of lanes
   * @param operations the number of operations in the stream
   * @param leftOut the number of operations beyond the size limit
   */
  record Packed(String base64, int lanes, long operations, long leftOut) {}

  private final ByteArrayOutputStream packed = new ByteArrayOutputStream(BUFFER);
  private final DeflaterOutputStream out =
      new DeflaterOutputStream(packed, new Deflater(Deflater.DEFAULT_COMPRESSION, true), BUFFER);
  private final byte[] scratch = new byte[10];
  private final Map<String, Integer> texts = new HashMap<>();
  private final Map<Integer, Integer> laneOf = new HashMap<>();
  private final PriorityQueue<Integer> free = new PriorityQueue<>();
  private final Map<Integer, Open> open = new HashMap<>();
  private int lanes;
  private long micros;
  private long operations;
  private long leftOut;

  /** Adds the next event of a client. */
  void accept(Event event) {
    try {
      if (event.type() == EventType.INVOKE) {
        invoked(event);
      } else {
        ended(event);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
  }

  private void invoked(Event event) throws IOException {
    if (packed.size() > BYTES_MAX) {
      leftOut++;
      return;
    }
    Integer known = laneOf.get(event.process());
    int lane = known == null ? assignLane(event) : known;
    open.put(event.process(), new Open(lane, event.operation().value()));
    head(event, lane, 0);
    text(event.operation().f());
    text(event.operation().key() == null ? "" : event.operation().key());
    value(event.operation().value());
    operations++;
  }

  /** Assigns a lane to a new process. */
  private int assignLane(Event event) throws IOException {
    int lane = free.isEmpty() ? lanes++ : free.remove();
    laneOf.put(event.process(), lane);
    head(event, lane, TYPE_PROCESS);
    number(event.process());
    text(event.node() == null ? "" : event.node());
    return lane;
  }

  private void ended(Event event) throws IOException {
    Open call = open.remove(event.process());
    if (call == null) {
      return;
    }
    head(event, call.lane(), type(CompletionKind.of(event)));
    Object value = event.operation().value();
    if (value != null && value.equals(call.value())) {
      number(4);
    } else {
      value(value);
    }
    if (event.type() == EventType.INFO) {
      free.add(laneOf.remove(event.process()));
    }
  }

  private static int type(CompletionKind kind) {
    return switch (kind) {
      case OK -> 1;
      case REFUSED -> 2;
      case FAIL -> 3;
      case INFO -> 4;
    };
  }

  private void head(Event event, int lane, int type) throws IOException {
    number((long) lane * 8 + type);
    long now = event.time() / MICRO;
    number(Math.max(0, now - micros));
    micros = Math.max(micros, now);
  }

  private void value(Object value) throws IOException {
    switch (value) {
      case Long whole -> {
        number(1);
        number((whole << 1) ^ (whole >> 63));
      }
      case List<?> pair when pair.size() == 2 -> {
        number(3);
        value(pair.get(0));
        value(pair.get(1));
      }
      case null -> number(0);
      default -> {
        number(2);
        bytes(JSON.writeValueAsString(value));
      }
    }
  }

  private void text(String text) throws IOException {
    Integer known = texts.get(text);
    number(known == null ? texts.size() : known);
    if (known == null) {
      texts.put(text, texts.size());
      bytes(text);
    }
  }

  private void bytes(String text) throws IOException {
    int length = text.codePointCount(0, text.length());
    String shown =
        PageOutput.visible(
            length <= VALUE_LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, VALUE_LENGTH_MAX)) + "…");
    byte[] utf8 = shown.getBytes(StandardCharsets.UTF_8);
    number(utf8.length);
    out.write(utf8);
  }

  private void number(long value) throws IOException {
    int count = 0;
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      scratch[count++] = (byte) ((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    scratch[count++] = (byte) rest;
    out.write(scratch, 0, count);
  }

  /** Finishes the stream. */
  Packed done() {
    try {
      out.finish();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return new Packed(
        Base64.getEncoder().encodeToString(packed.toByteArray()), lanes, operations, leftOut);
  }
}
