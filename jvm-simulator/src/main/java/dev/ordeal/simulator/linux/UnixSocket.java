package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** A Unix domain socket. It reaches only sockets of the same program. */
final class UnixSocket extends LinuxSocket {
  private static final int CAPACITY = 212_992;
  private static final int PATH = 2;

  private final Map<String, UnixSocket> bound;
  private final ByteQueue received = new ByteQueue();
  private final Deque<UnixSocket> backlog = new ArrayDeque<>();
  private String name = "";
  private UnixSocket peer;
  private boolean listens;
  private boolean inputOver;

  /** Creates a socket; {@code bound} holds those of its program that have names. */
  UnixSocket(HostKernel kernel, int type, Map<String, UnixSocket> bound) {
    super(kernel, AF_UNIX, type);
    this.bound = bound;
  }

  /** Connects it to a new socket, and returns that. */
  UnixSocket createPeer() {
    peer = new UnixSocket(host, type, bound);
    peer.peer = this;
    return peer;
  }

  private static String nameIn(byte[] address) {
    if (address.length <= PATH) {
      throw Errno.EINVAL.error();
    }
    String text = new String(address, PATH, address.length - PATH, StandardCharsets.UTF_8);
    return text.indexOf('\0') > 0 ? text.substring(0, text.indexOf('\0')) : text;
  }

  /** Returns what identifies a name, since several paths can lead to one file. */
  private String key(Call call, String wanted) {
    try {
      return isPath(wanted) ? Long.toString(host.files().find(call, wanted).number) : wanted;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An abstract name begins with a zero, and has no file. */
  private static boolean isPath(String name) {
    return !name.isEmpty() && name.charAt(0) != '\0';
  }

  @Override
  void bind(Call call, byte[] address) {
    if (address.length <= PATH + 1) {
      return; // It asks for any name, by which nobody will look for it.
    }
    if (type == SOCK_DGRAM) {
      throw kernel.refuse("names for Unix datagram sockets", Errno.EOPNOTSUPP);
    }
    String wanted = nameIn(address);
    if (isPath(wanted)) {
      host.files().createSocketFile(call, wanted);
    } else if (bound.containsKey(wanted) && bound.get(wanted).isOpen()) {
      throw Errno.EADDRINUSE.error();
    }
    name = wanted;
    bound.put(key(call, name), this);
  }

  @Override
  void listen(Call call, int most) {
    if (name.isEmpty() || isConnected()) {
      throw Errno.EINVAL.error();
    }
    listens = true;
  }

  @Override
  boolean listens() {
    return listens;
  }

  @Override
  LinuxSocket nextConnection() {
    return backlog.remove();
  }

  @Override
  void connect(Call call, byte[] address) {
    if (isConnected()) {
      throw Errno.EISCONN.error();
    }
    String wanted = nameIn(address);
    UnixSocket server = bound.get(key(call, wanted));
    if (server == null || !server.listens) {
      throw Errno.ECONNREFUSED.error();
    }
    server.backlog.add(createPeer());
    peer.name = wanted;
    server.changed();
    changed();
  }

  @Override
  boolean isConnected() {
    return peer != null;
  }

  @Override
  byte[] localAddress() {
    byte[] path = isPath(name) ? Struct.text(name) : name.getBytes(StandardCharsets.UTF_8);
    return Struct.of(PATH + path.length).putShort((short) AF_UNIX).put(path).array();
  }

  @Override
  byte[] peerAddress() {
    return peer.localAddress();
  }

  @Override
  int available() {
    return received.size();
  }

  @Override
  int readiness(Task asking) {
    if (listens) {
      return backlog.isEmpty() ? 0 : POLLIN;
    }
    if (peer == null) {
      return POLLOUT | POLLHUP;
    }
    return (received.isEmpty() ? 0 : POLLIN)
        | (peer.available() < CAPACITY ? POLLOUT : 0)
        | eventsOfEnds(inputOver, peer.inputOver);
  }

  @Override
  Message take(int most, boolean keep) {
    if (peer == null) {
      throw Errno.ENOTCONN.error();
    }
    boolean wasFull = available() >= CAPACITY;
    byte[] data = received.read(type == SOCK_STREAM ? most : received.firstLength(), keep);
    if (wasFull) {
      peer.changed();
    }
    return new Message(data, NO_ADDRESS);
  }

  @Override
  int put(byte[] data, byte[] address) {
    if (peer == null && address.length > 0) {
      throw Errno.ENOENT.error();
    }
    if (peer == null || peer.inputOver) {
      throw (peer == null ? Errno.ENOTCONN : Errno.EPIPE).error();
    }
    if (data.length > 0 || type != SOCK_STREAM) {
      peer.received.add(data);
      peer.changed();
    }
    return data.length;
  }

  @Override
  void shutDown(boolean input, boolean output) {
    inputOver |= input;
    listens &= !input;
    if (peer != null) {
      peer.inputOver |= output;
      peer.changed();
    }
    changed();
  }

  @Override
  void closed() {
    shutDown(true, true);
    backlog.forEach(UnixSocket::closed);
  }
}
