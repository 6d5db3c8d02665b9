package dev.ordeal.node.server;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.config.Endpoint;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.wire.MessageCodec;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One TCP connection to a peer. Messages go out, and pongs come back.
 *
 * <p>During a partition a connection may stay open while a firewall drops its bytes or a proxy
 * holds them. So the peer must answer pings on the same connection. After {@link
 * #SILENCE_NANOS_MAX} without an answer the connection is reset rather than closed, so that
 * buffered bytes do not reach the peer after the partition has healed.
 *
 * <p>The thread of its link uses it. Another thread may only call {@link #trySend}.
 */
final class OutboundConnection implements Closeable {

  /** Shorter than TCP's first retransmission, so that a healed link is noticed at once. */
  static final long CONNECT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

  /** The silence of the peer after which a connection is considered dead. */
  static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** Four pings before the connection is given up. */
  private static final long PING_NANOS = SILENCE_NANOS_MAX / 4;

  /** Messages encoded in advance. */
  private static final int FRAME_BYTES_MAX = 64 << 10;

  /** Limits the old messages that a slow link still delivers. */
  private static final int SEND_BUFFER_BYTES = 256 << 10;

  private static final byte[] PING = PeerFrame.encode(PeerFrame.PING, new byte[0]);

  private final SocketChannel channel;
  private final Selector selector;
  private final SelectionKey key;
  private final ByteBuffer in = ByteBuffer.allocate(4096);
  private ByteBuffer out = ByteBuffer.allocate(0);
  private final AtomicLong frames;
  private FormatVersion format = FormatVersion.CURRENT;
  private long heardAt;
  private long pingedAt;

  /** What went wrong in {@link #trySend}; the next turn reports it. */
  private Exception failure;

  private OutboundConnection(
      SocketChannel channel, Selector selector, SelectionKey key, AtomicLong frames) {
    this.channel = channel;
    this.selector = selector;
    this.key = key;
    this.frames = frames;
  }

  /**
   * Opens a TCP connection; {@link #shakeHands} must follow.
   *
   * @param frames counts the frames that carry messages
   */
  static OutboundConnection dial(Endpoint endpoint, Selector selector, AtomicLong frames)
      throws IOException {
    InetSocketAddress address = endpoint.resolve();
    SocketChannel channel = SocketChannel.open();
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
      SelectionKey key = channel.register(selector, SelectionKey.OP_CONNECT);
      OutboundConnection connection = new OutboundConnection(channel, selector, key, frames);
      connection.connect(address);
      return connection;
    } catch (IOException | RuntimeException e) {
      channel.close();
      selector.selectNow();
      throw e;
    }
  }

  private void connect(InetSocketAddress address) throws IOException {
    long deadline = System.nanoTime() + CONNECT_NANOS_MAX;
    boolean connected = channel.connect(address);
    while (!connected) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new IOException("no connection within " + millis(CONNECT_NANOS_MAX));
      }
      select(left);
      connected = channel.finishConnect();
    }
  }

  /**
   * Sends this node's greeting, and returns the peer's after both sides have proved themselves.
   *
   * <p>This side proves itself only to the peer that it expects. Otherwise whoever answers at the
   * peer's address could relay the proof to a third node, and speak there in this node's name.
   *
   * @throws OutdatedException if the peer has proved that it knows a later incarnation of this node
   */
  Handshake shakeHands(Handshake hello, ClusterSecret secret, String expected) throws IOException {
    heardAt = System.nanoTime();
    pingedAt = heardAt;
    format = hello.format();
    byte[] dialling = hello.encode();
    byte[] listening = ask(PeerFrame.HELLO, dialling, Set.of(PeerFrame.CHALLENGE)).payload();
    Handshake peer = Handshake.decode(listening);
    if (!peer.cluster().equals(hello.cluster()) || !peer.node().equals(expected)) {
      throw new IOException(
          "expected " + expected + " there, found " + peer.node() + " of " + peer.cluster());
    }
    PeerProof proof = new PeerProof(secret, dialling, listening);
    PeerFrame answer =
        ask(PeerFrame.PROOF, proof.ofDialling(), Set.of(PeerFrame.WELCOME, PeerFrame.OUTDATED));
    byte[] found = answer.payload();
    if (answer.type() == PeerFrame.OUTDATED && found.length > Long.BYTES) {
      long seen = ByteBuffer.wrap(found).getLong();
      if (PeerProof.equal(proof.ofOutdated(seen), found)) {
        throw new OutdatedException(seen, hello.incarnation());
      }
    }
    if (!PeerProof.equal(proof.ofListening(), found)) {
      throw new IOException("the node there does not know the cluster's secret");
    }
    return peer;
  }

  /** Sends a frame and waits for an answer of one of the given types. */
  private PeerFrame ask(int type, byte[] payload, Set<Integer> answers) throws IOException {
    out = ByteBuffer.wrap(PeerFrame.encode(type, payload));
    while (true) {
      flush();
      select(SILENCE_NANOS_MAX);
      PeerFrame frame = read();
      if (frame != null && frame.type() == PeerFrame.REFUSAL) {
        throw new IOException("refused: " + new String(frame.payload(), StandardCharsets.UTF_8));
      }
      if (frame != null && answers.contains(frame.type())) {
        return frame;
      }
      checkHeard();
    }
  }

  /**
   * Sends the waiting messages in one frame, as far as the socket takes them at once.
   *
   * @return false if something is left for {@link #turn}
   */
  synchronized boolean trySend(LinkQueue queue) {
    if (failure != null || out.hasRemaining()) {
      return false;
    }
    try {
      fill(queue, System.nanoTime());
      channel.write(out);
      return !out.hasRemaining() && queue.size() == 0;
    } catch (IOException | RuntimeException e) {
      failure = e;
      return false;
    }
  }

  /** Sends the waiting messages in one frame, waits for an event, and reads. */
  void turn(LinkQueue queue) throws IOException {
    boolean more;
    synchronized (this) {
      if (failure != null) {
        throw new IOException(failure.getMessage(), failure);
      }
      fill(queue, System.nanoTime());
      flush();
      more = !out.hasRemaining() && queue.size() > 0;
    }
    select(more ? 0 : PING_NANOS);
    PeerFrame frame = read();
    while (frame != null) {
      frame = PeerFrame.poll(in.flip());
      in.compact();
    }
    checkHeard();
  }

  /** Resets the connection. */
  @Override
  public void close() throws IOException {
    channel.close();
    // The selector drops the key only at its next selection.
    selector.selectNow();
  }

  private void fill(LinkQueue queue, long now) {
    if (out.hasRemaining()) {
      return;
    }
    ByteArrayOutputStream ahead = new ByteArrayOutputStream();
    if (now - pingedAt >= PING_NANOS) {
      ahead.writeBytes(PING);
      pingedAt = now;
    }
    byte[] messages = encodeWaiting(queue, now);
    if (messages.length > 0) {
      ahead.writeBytes(PeerFrame.encode(PeerFrame.MESSAGES, messages));
      frames.incrementAndGet();
    }
    out = ByteBuffer.wrap(ahead.toByteArray());
  }

  /** Encodes the waiting messages of all groups for one frame. */
  private byte[] encodeWaiting(LinkQueue queue, long now) {
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    while (messages.size() < FRAME_BYTES_MAX) {
      Message message = queue.poll(now);
      if (message == null) {
        break;
      }
      messages.writeBytes(MessageCodec.encode(message, format));
    }
    return messages.toByteArray();
  }

  private void flush() throws IOException {
    if (out.hasRemaining()) {
      channel.write(out);
    }
    int write = out.hasRemaining() ? SelectionKey.OP_WRITE : 0;
    key.interestOps(SelectionKey.OP_READ | write);
  }

  /** Waits for the socket or a wake-up; returns at once for 0. */
  private void select(long nanos) throws IOException {
    if (nanos == 0) {
      selector.selectNow();
    } else {
      selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
    }
    selector.selectedKeys().clear();
  }

  private PeerFrame read() throws IOException {
    int read = channel.read(in);
    if (read < 0) {
      throw new EOFException("closed by the peer");
    }
    if (read > 0) {
      heardAt = System.nanoTime();
    }
    PeerFrame frame = PeerFrame.poll(in.flip());
    in.compact();
    return frame;
  }

  private void checkHeard() throws IOException {
    if (System.nanoTime() - heardAt > SILENCE_NANOS_MAX) {
      throw new IOException("no answer for " + millis(SILENCE_NANOS_MAX));
    }
  }

  private static String millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
  }
}
