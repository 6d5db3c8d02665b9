package dev.ordeal.benchmarks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * A client of etcd, which it asks by gRPC over HTTP/2 (RFC 9113). etcd speaks HTTP with JSON too,
 * but that costs it more than the operation itself.
 */
final class GrpcClient implements StoreClient {
  private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int GO_AWAY = 7;
  private static final int WINDOW_UPDATE = 8;

  private static final int ACK = 1;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;

  /** More than all answers of a benchmark, so the window is never updated again. */
  private static final int WINDOW_BYTES = 2_000_000_000;

  private static final byte[] PUT = headers("/etcdserverpb.KV/Put");
  private static final byte[] RANGE = headers("/etcdserverpb.KV/Range");

  /** The tags of the first two fields of both requests, which have a length and bytes. */
  private static final int KEY = 0x0a;

  private static final int VALUE = 0x12;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  private int stream = -1;

  /** Connects to a port of this machine. */
  GrpcClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.writeBytes(PREFACE);
    frame(SETTINGS, 0, 0, new byte[0]);
    frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(Integer.BYTES).putInt(WINDOW_BYTES).array());
  }

  /** Encodes the headers of a call, with names from the static table of HPACK (RFC 7541). */
  private static byte[] headers(String path) {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    block.write(0x83); // :method POST
    block.write(0x86); // :scheme http
    field(block, 0x04, path);
    field(block, 0x01, "localhost"); // :authority
    block.write(0x0f);
    field(block, 0x10, "application/grpc"); // content-type
    return block.toByteArray();
  }

  /** Appends a tag, a length and a text. Below 127 bytes, HPACK and Protocol Buffers agree. */
  private static void field(ByteArrayOutputStream to, int tag, String text) {
    to.write(tag);
    int length = text.length();
    while (length > 0x7f) {
      to.write((length & 0x7f) | 0x80);
      length >>>= 7;
    }
    to.write(length);
    to.writeBytes(text.getBytes(US_ASCII));
  }

  @Override
  public byte[] write(String key, String value) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    field(request, KEY, key);
    field(request, VALUE, value);
    return call(PUT, request.toByteArray());
  }

  @Override
  public byte[] read(String key) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    field(request, KEY, key);
    return call(RANGE, request.toByteArray());
  }

  private byte[] call(byte[] headers, byte[] request) throws IOException {
    stream += 2;
    frame(HEADERS, END_HEADERS, stream, headers);
    ByteBuffer message = ByteBuffer.allocate(1 + Integer.BYTES + request.length);
    message.put((byte) 0).putInt(request.length).put(request); // not compressed
    frame(DATA, END_STREAM, stream, message.array());
    out.flush();
    return answer();
  }

  /** Reads frames until the call ends. A failed call ends without data. */
  private byte[] answer() throws IOException {
    byte[] answer = null;
    while (true) {
      int lengthAndType = in.readInt();
      int type = lengthAndType & 0xff;
      int flags = in.readUnsignedByte();
      boolean isOfCall = in.readInt() == stream;
      byte[] payload = in.readNBytes(lengthAndType >>> Byte.SIZE);
      boolean isEnd = isOfCall && type == HEADERS && (flags & END_STREAM) != 0;
      if (isEnd && answer != null) {
        return answer;
      } else if (isEnd || type == GO_AWAY || (isOfCall && type == RESET)) {
        throw new IOException("etcd has refused a call");
      } else if (isOfCall && type == DATA) {
        answer = payload;
      } else if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
        // The next call flushes this acknowledgement.
        frame(type, ACK, 0, type == PING ? payload : new byte[0]);
      }
    }
  }

  private void frame(int type, int flags, int ofStream, byte[] payload) throws IOException {
    out.writeInt(payload.length << Byte.SIZE | type);
    out.writeByte(flags);
    out.writeInt(ofStream);
    out.write(payload);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
