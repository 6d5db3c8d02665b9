package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** A Unix domain socket. It reaches only sockets of the same program. */
final class UnixSocket extends LinuxSocket {
  private static final int CAPACITY = 212_992;
  private static final int PATH = 2;
  private static final int LONGEST_ADDRESS = 110;

  /** A message, of which a stream may have given out a part. */
  private record Waiting(Message message, ByteBuffer rest) {}

  private final Map<String, UnixSocket> bound;
  private final Deque<Waiting> received = new ArrayDeque<>();
  private final Deque<UnixSocket> backlog = new ArrayDeque<>();

  /** The sockets that have found it full. */
  private final List<UnixSocket> senders = new ArrayList<>();

  private int receivedBytes;
  private Peer process;
  private String name = "";
  private UnixSocket peer;
  private boolean listens;
  private boolean inputOver;
  private boolean outputOver;

  /** Creates a socket for a process; {@code bound} holds those of its program that have names. */
  UnixSocket(HostKernel kernel, int type, Peer process, Map<String, UnixSocket> bound) {
    super(kernel, AF_UNIX, type);
    this.process = process;
    this.bound = bound;
  }

  /** Connects it to a new socket, and returns that. */
  UnixSocket createPeer() {
    peer = new UnixSocket(host, type, process, bound);
    peer.peer = this;
    return peer;
  }

  private static String nameIn(byte[] address) {
    if (address.length <= PATH || address.length > LONGEST_ADDRESS || address[0] != AF_UNIX) {
      throw Errno.EINVAL.error();
    }
    String text = Struct.decode(Arrays.copyOfRange(address, PATH, address.length));
    return text.indexOf('\0') > 0 ? text.substring(0, text.indexOf('\0')) : text;
  }

  /**
   * Returns what identifies a name, since several paths can lead to one file. The caller must be
   * allowed to use that in these ways.
   */
  private String key(Call call, String wanted, int ways) {
    if (!isPath(wanted)) {
      return wanted + type;
    }
    try {
      Inode file = host.files().find(call, wanted);
      call.credentials().require(file, ways);
      return Long.toString(file.number);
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
    if (!name.isEmpty()) {
      throw Errno.EINVAL.error();
    }
    String wanted =
        address.length == PATH ? "\0%05x".formatted(attributes().number) : nameIn(address);
    if (isPath(wanted)) {
      host.files().createSocketFile(call, wanted);
    } else if (bound.containsKey(key(call, wanted, 0))) {
      throw Errno.EADDRINUSE.error();
    }
    name = wanted;
    bound.put(key(call, name, 0), this);
  }

  @Override
  void listen(Call call, int most) {
    if (type == SOCK_DGRAM) {
      throw Errno.EOPNOTSUPP.error();
    }
    if (name.isEmpty() || isConnected()) {
      throw Errno.EINVAL.error();
    }
    listens = true;
    process = Peer.of(call);
  }

  @Override
  boolean listens() {
    return listens;
  }

  @Override
  LinuxSocket nextConnection() {
    return backlog.remove();
  }

  private UnixSocket find(Call call, byte[] address) {
    UnixSocket other = bound.get(key(call, nameIn(address), Credentials.WRITE));
    if (other == null && isPath(nameIn(address))) {
      host.files().gapAtSocket(call, nameIn(address)).ifPresent(call::setGap);
    }
    if (other == null || other.type != type) {
      throw (other == null ? Errno.ECONNREFUSED : Errno.EPROTOTYPE).error();
    }
    return other;
  }

  @Override
  void connect(Call call, byte[] address) {
    if (type == SOCK_DGRAM) {
      peer = address.length > 0 && address[0] == AF_UNSPEC ? null : find(call, address);
      return;
    }
    if (isConnected()) {
      throw Errno.EISCONN.error();
    }
    UnixSocket server = find(call, address);
    if (!server.listens) {
      throw Errno.ECONNREFUSED.error();
    }
    process = Peer.of(call);
    server.backlog.add(createPeer());
    peer.name = server.name;
    peer.process = server.process;
    server.changed();
    changed();
  }

  @Override
  boolean isConnected() {
    return peer != null;
  }

  @Override
  Peer peerProcess() {
    return peer == null ? Peer.UNKNOWN : peer.process;
  }

  @Override
  byte[] localAddress() {
    byte[] path = isPath(name) ? Struct.text(name) : Struct.encode(name);
    return Struct.of(PATH + path.length).putShort((short) AF_UNIX).put(path).array();
  }

  @Override
  byte[] peerAddress() {
    return peer.localAddress();
  }

  @Override
  int available() {
    return type == SOCK_DGRAM && !received.isEmpty()
        ? received.element().rest.remaining()
        : receivedBytes;
  }

  private boolean isFull() {
    return receivedBytes >= CAPACITY && !inputOver;
  }

  @Override
  int readiness(Task asking) {
    if (listens) {
      return backlog.isEmpty() ? 0 : POLLIN;
    }
    if (peer == null && type != SOCK_DGRAM) {
      return POLLOUT | POLLHUP;
    }
    return (received.isEmpty() ? 0 : POLLIN)
        | (peer != null && peer.isFull() ? 0 : POLLOUT)
        | eventsOfEnds(inputOver, outputOver);
  }

  @Override
  Message take(int most, boolean keep) {
    if (peer == null && type != SOCK_DGRAM) {
      throw Errno.ENOTCONN.error();
    }
    if (received.isEmpty()) {
      return new Message(new byte[0], NO_ADDRESS);
    }
    boolean wasFull = isFull();
    Message message = read(type == SOCK_STREAM ? most : received.element().rest.remaining(), keep);
    if (wasFull) {
      wakeSenders();
    }
    return message;
  }

  /** A read of a stream goes on to the next message, unless it has got descriptors. */
  private Message read(int most, boolean keep) {
    Message first = received.element().message;
    ByteBuffer data = ByteBuffer.allocate(Math.min(most, receivedBytes));
    List<PassedDescriptor> descriptors = List.of();
    for (Iterator<Waiting> all = received.iterator(); all.hasNext(); ) {
      Waiting next = all.next();
      ByteBuffer rest = keep ? next.rest.duplicate() : next.rest;
      int count = Math.min(rest.remaining(), data.remaining());
      if (rest.position() == 0 && (count > 0 || type != SOCK_STREAM)) {
        descriptors = next.message.descriptors();
      }
      data.put(rest.slice().limit(count));
      rest.position(rest.position() + count);
      if (!keep && !rest.hasRemaining()) {
        all.remove();
      }
      if (!data.hasRemaining() || !descriptors.isEmpty()) {
        break;
      }
    }
    int taken = keep ? 0 : data.position();
    receivedBytes -= taken;
    Progress.noteInput(host, taken);
    return new Message(
        Arrays.copyOf(Struct.bytes(data), data.position()),
        first.address(),
        keep ? List.of() : descriptors,
        first.process());
  }

  private void wakeSenders() {
    senders.forEach(UnixSocket::changed);
    senders.clear();
    if (peer != null) {
      peer.changed();
    }
  }

  private UnixSocket receiver(Call call, byte[] address) {
    if (address.length > 0 && type == SOCK_DGRAM) {
      return find(call, address);
    }
    if (address.length > 0 && type == SOCK_STREAM) {
      throw (isConnected() ? Errno.EISCONN : Errno.EOPNOTSUPP).error();
    }
    if (peer == null) {
      throw Errno.ENOTCONN.error();
    }
    return peer;
  }

  @Override
  void awaitRoom(Call call, byte[] address, int flags) {
    UnixSocket to = receiver(call, address);
    if (to.isFull() && !to.senders.contains(this)) {
      to.senders.add(this);
    }
    await(call, () -> !to.isFull() || outputOver, POLLOUT, flags);
  }

  @Override
  int put(Call call, Message message) {
    UnixSocket to = receiver(call, message.address());
    int length = message.data().length;
    if (type != SOCK_STREAM && length > CAPACITY) {
      throw Errno.EMSGSIZE.error();
    }
    if (outputOver || to.inputOver) {
      throw (type == SOCK_DGRAM && !outputOver && !to.isOpen() ? Errno.ECONNREFUSED : Errno.EPIPE)
          .error();
    }
    if (type == SOCK_DGRAM && to.peer != null && to.peer != this) {
      throw Errno.EPERM.error();
    }
    if (length == 0 && type == SOCK_STREAM) {
      return message.onlyData().length;
    }
    byte[] sender = name.isEmpty() ? NO_ADDRESS : localAddress();
    to.received.add(
        new Waiting(
            new Message(message.data(), sender, message.descriptors(), message.process()),
            ByteBuffer.wrap(message.data())));
    to.receivedBytes += length;
    to.changed();
    if (to.isFull() && !to.senders.contains(this)) {
      to.senders.add(this);
    }
    return length;
  }

  @Override
  void shutDown(boolean input, boolean output) {
    inputOver |= input;
    outputOver |= output;
    listens &= !input;
    if (peer != null && type != SOCK_DGRAM) {
      peer.inputOver |= output;
      peer.outputOver |= input;
    }
    wakeSenders();
    changed();
  }

  @Override
  void closed() {
    bound.values().remove(this);
    shutDown(true, true);
    backlog.forEach(UnixSocket::closed);
    List<Waiting> unread = List.copyOf(received);
    received.clear();
    receivedBytes = 0;
    unread.forEach(each -> each.message.onlyData());
  }
}
