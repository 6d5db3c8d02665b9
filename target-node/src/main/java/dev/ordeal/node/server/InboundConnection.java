package dev.ordeal.node.server;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.wire.MalformedException;
import dev.ordeal.node.wire.MessageCodec;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The receiving end of a peer's connection, served by its own thread.
 *
 * <p>Peers ping often, so a connection that stays silent for too long is dead and is closed. Bytes
 * that a proxy delivers later are then lost. A connection is also closed once the peer has opened a
 * newer one.
 */
final class InboundConnection implements Runnable, Closeable {

  private static final Logger LOG = LoggerFactory.getLogger(InboundConnection.class);
  private static final int BUFFER_BYTES = 64 << 10;
  private static final byte[] PONG = PeerFrame.encode(PeerFrame.PONG, new byte[0]);

  interface Receiver {
    /** Takes the messages of one frame; may drop them if too many are waiting. */
    void receive(List<Input.Received> received);
  }

  private final Socket socket;
  private final Handshake self;
  private final ClusterSecret secret;
  private final InboundConnections connections;
  private final Receiver receiver;

  /**
   * @param self the handshake of this node
   */
  InboundConnection(
      Socket socket,
      Handshake self,
      ClusterSecret secret,
      InboundConnections connections,
      Receiver receiver) {
    this.socket = socket;
    this.self = self;
    this.secret = secret;
    this.connections = connections;
    this.receiver = receiver;
  }

  @Override
  public void run() {
    String peer = socket.getRemoteSocketAddress().toString();
    boolean welcomed = false;
    try (socket) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(
          (int) TimeUnit.NANOSECONDS.toMillis(OutboundConnection.SILENCE_NANOS_MAX));
      DataInputStream in =
          new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
      OutputStream out = socket.getOutputStream();
      Handshake hello = welcome(in, out);
      if (hello != null) {
        peer = hello.node();
        welcomed = true;
        serve(hello, in, out);
      }
    } catch (EOFException | SocketException | SocketTimeoutException e) {
      // The dialling side logs this and dials again.
      LOG.debug("connection from {} ended: {}", peer, e.getMessage());
    } catch (IOException | RuntimeException e) {
      // Strangers must not be able to fill the log.
      LOG.atLevel(welcomed ? Level.WARN : Level.DEBUG)
          .log("connection from {} ended: {}", peer, e.getMessage());
    } finally {
      connections.ended(this);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("closing a connection: {}", e.getMessage());
    }
  }

  private Handshake welcome(DataInputStream in, OutputStream out) throws IOException {
    byte[] dialling = read(in, PeerFrame.HELLO);
    Handshake hello;
    try {
      hello = Handshake.decode(dialling);
    } catch (MalformedException e) {
      return refuse(out, e.getMessage());
    }
    byte[] listening = self.on(0).encode();
    out.write(PeerFrame.encode(PeerFrame.CHALLENGE, listening));
    PeerProof proof = new PeerProof(secret, dialling, listening);
    if (!PeerProof.equal(proof.ofDialling(), read(in, PeerFrame.PROOF))) {
      return refuse(out, "wrong secret");
    }
    String refusal = connections.admit(hello, this);
    if (!refusal.isEmpty()) {
      long seen = connections.endedIncarnation(hello);
      if (seen > hello.incarnation()) {
        out.write(PeerFrame.encode(PeerFrame.OUTDATED, proof.ofOutdated(seen)));
        return null;
      }
      return refuse(out, refusal);
    }
    out.write(PeerFrame.encode(PeerFrame.WELCOME, proof.ofListening()));
    return hello;
  }

  private static byte[] read(DataInputStream in, int type) throws IOException {
    PeerFrame frame = PeerFrame.read(in, PeerFrame.HANDSHAKE_BYTES_MAX);
    if (frame.type() != type) {
      throw new MalformedException("expected frame type " + type + ", found " + frame.type());
    }
    return frame.payload();
  }

  /** Tells the other side why; that side logs it once, and keeps dialling. */
  private static Handshake refuse(OutputStream out, String reason) throws IOException {
    LOG.debug("refused a connection: {}", reason);
    out.write(PeerFrame.encode(PeerFrame.REFUSAL, reason.getBytes(StandardCharsets.UTF_8)));
    return null;
  }

  private void serve(Handshake hello, DataInputStream in, OutputStream out) throws IOException {
    while (true) {
      PeerFrame frame = PeerFrame.read(in, PeerFrame.BODY_BYTES_MAX);
      if (!connections.isCurrent(hello)) {
        return;
      }
      if (frame.type() == PeerFrame.PING) {
        out.write(PONG);
      } else if (frame.type() == PeerFrame.MESSAGES) {
        List<Input.Received> received = new ArrayList<>();
        for (Message message : MessageCodec.decodeAll(frame.payload(), hello.format())) {
          received.add(new Input.Received(hello.node(), message));
        }
        receiver.receive(received);
      } else {
        throw new MalformedException("unexpected frame type " + frame.type());
      }
    }
  }
}
