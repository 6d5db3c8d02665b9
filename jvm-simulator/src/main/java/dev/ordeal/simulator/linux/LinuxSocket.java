package dev.ordeal.simulator.linux;

import java.io.ByteArrayOutputStream;
import java.net.SocketOption;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A socket of any family. This class waits; the families never do. Addresses are the bytes of a
 * {@code sockaddr}.
 */
abstract class LinuxSocket extends Pollable {
  static final int AF_UNSPEC = 0;
  static final int AF_UNIX = 1;
  static final int AF_INET = 2;
  static final int AF_INET6 = 10;
  static final int AF_NETLINK = 16;
  static final int SOCK_STREAM = 1;
  static final int SOCK_DGRAM = 2;
  static final int SOCK_SEQPACKET = 5;

  static final int MSG_TRUNC = 0x20;
  static final byte[] NO_ADDRESS = {};

  private static final int MSG_OOB = 1;
  private static final int MSG_PEEK = 2;
  static final int MSG_DONTWAIT = 0x40;
  private static final int MSG_WAITALL = 0x100;
  private static final int MSG_NOSIGNAL = 0x4000;
  private static final int MOST_AT_ONCE = 1 << 16;

  /**
   * Bytes of a stream, or a whole datagram.
   *
   * @param address of the sender, or of the receiver
   * @param descriptors whoever gets the message must release them
   * @param process the sender, if the socket knows it
   */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  record Message(
      byte[] data, byte[] address, List<PassedDescriptor> descriptors, Optional<Peer> process) {
    Message(byte[] data, byte[] address) {
      this(data, address, List.of(), Optional.empty());
    }

    /** Returns the data, for a receiver who takes no descriptors. */
    byte[] onlyData() {
      descriptors.forEach(PassedDescriptor::release);
      return data;
    }
  }

  final int family;
  final HostKernel host;
  final int type;
  final SocketSettings settings = new SocketSettings(this);

  LinuxSocket(HostKernel kernel, int family, int type) {
    super(kernel);
    host = kernel;
    this.family = family;
    this.type = type;
  }

  abstract void bind(Call call, byte[] address);

  abstract void connect(Call call, byte[] address);

  abstract byte[] localAddress();

  abstract byte[] peerAddress();

  /** Returns what a readable socket has; nothing at the end of a stream. */
  abstract Message take(int most, boolean keep);

  /** Sends from a writable socket; returns how much has fitted. */
  abstract int put(Call call, Message message);

  /** Waits until it can send to an address, which may be empty. */
  void awaitRoom(Call call, byte[] address, int flags) {
    awaitEvent(call, POLLOUT, flags);
  }

  /** Returns the process at the other end. */
  Peer peerProcess() {
    return Peer.UNKNOWN;
  }

  abstract boolean isConnected();

  void listen(Call call, int backlog) {
    throw Errno.EOPNOTSUPP.error();
  }

  boolean listens() {
    return false;
  }

  /** Returns the next connection of a readable socket that listens. */
  LinuxSocket nextConnection() {
    throw Errno.EOPNOTSUPP.error();
  }

  void shutDown(boolean input, boolean output) {
    throw Errno.ENOTCONN.error();
  }

  /** Returns the error that no call has reported yet, once. */
  Optional<Errno> takeError() {
    return Optional.empty();
  }

  /** Adds the control messages that its options ask for with each datagram. */
  void describe(Message received, ControlMessages control) {}

  /** Passes an option on to the simulated network. */
  <T> void apply(SocketOption<T> option, T value) {}

  @Override
  final int fileType() {
    return S_IFSOCK;
  }

  @Override
  final long read(Call call, IoVector into) {
    return into.length() == 0 ? 0 : into.scatter(receive(call, into.length(), 0).onlyData());
  }

  @Override
  final long write(Call call, IoVector from) {
    return send(call, from, NO_ADDRESS, List.of(), 0);
  }

  @Override
  final long ioctl(Call call) {
    return NetworkDevice.isRequest(call.intArg(1))
        ? NetworkDevice.ioctl(call, host.network())
        : super.ioctl(call);
  }

  final LinuxSocket accept(Call call) {
    if (listens()) {
      awaitEvent(call, POLLIN, 0);
    }
    if (!listens()) {
      throw Errno.EINVAL.error();
    }
    LinuxSocket accepted = nextConnection();
    accepted.settings.inherit(settings);
    return accepted;
  }

  final Message receive(Call call, int most, int flags) {
    checkTransfer(flags);
    awaitEvent(call, POLLIN, flags);
    if (type == SOCK_STREAM
        && family != AF_UNIX
        && (flags & (MSG_WAITALL | MSG_PEEK)) == (MSG_WAITALL | MSG_PEEK)) {
      awaitAll(call, most, flags);
    }
    Message first = take(most, (flags & MSG_PEEK) != 0);
    if (type != SOCK_STREAM || (flags & (MSG_WAITALL | MSG_PEEK)) != MSG_WAITALL) {
      return first;
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Message last = first;
    try {
      for (; last.data.length > 0; last = take(most - all.size(), false)) {
        all.writeBytes(last.data);
        if (all.size() == most || !last.descriptors.isEmpty()) {
          break;
        }
        awaitEvent(call, POLLIN, flags);
      }
    } catch (ErrnoException e) {
      // What has arrived counts.
    }
    return new Message(all.toByteArray(), first.address, last.descriptors, first.process);
  }

  private void awaitAll(Call call, int bytes, int flags) {
    int ends = POLLRDHUP | POLLERR | POLLHUP;
    try {
      await(
          call, () -> available() >= bytes || (readiness(call.task()) & ends) != 0, POLLIN, flags);
    } catch (ErrnoException e) {
      // What has arrived counts.
    }
  }

  final long send(
      Call call, IoVector from, byte[] address, List<PassedDescriptor> descriptors, int flags) {
    int done = 0;
    try {
      checkTransfer(flags);
      do {
        awaitRoom(call, address, flags);
        byte[] data = from.gather(done, type == SOCK_STREAM ? MOST_AT_ONCE : from.length());
        done +=
            put(
                call,
                new Message(
                    data,
                    address,
                    done == 0 ? descriptors : List.of(),
                    Optional.of(Peer.of(call))));
      } while (done < from.length());
    } catch (ErrnoException e) {
      if (done == 0) {
        descriptors.forEach(PassedDescriptor::release);
        throw e.result() == Errno.EPIPE.result()
                && type == SOCK_STREAM
                && (flags & MSG_NOSIGNAL) == 0
            ? Pipe.broken(call)
            : e;
      }
    }
    return done;
  }

  private void checkTransfer(int flags) {
    if ((flags & MSG_OOB) != 0) {
      throw kernel.refuse("out-of-band data", Errno.EOPNOTSUPP);
    }
    if (listens()) {
      throw Errno.ENOTCONN.error();
    }
  }

  /**
   * Waits until it is readable or writable, or fails with EAGAIN as its flags and time-outs say.
   */
  final void awaitEvent(Call call, int event, int flags) {
    await(call, () -> (readiness(call.task()) & (event | POLLERR | POLLHUP)) != 0, event, flags);
  }

  final void await(Call call, BooleanSupplier ready, int event, int flags) {
    if (ready.getAsBoolean()) {
      return;
    }
    if (isNonBlocking() || (flags & MSG_DONTWAIT) != 0) {
      throw Errno.EAGAIN.error();
    }
    Deadline deadline = event == POLLIN ? settings.receiveDeadline() : settings.sendDeadline();
    if (deadline.isNever()) {
      call.task().await(ready);
    } else if (!call.task().await(ready, deadline)) {
      throw Errno.EAGAIN.error();
    }
  }

  /** Returns the events of a connection that follow from the ends of its two directions. */
  static int eventsOfEnds(boolean inputOver, boolean outputOver) {
    return (inputOver ? POLLIN | POLLRDHUP : 0)
        | (outputOver ? POLLOUT : 0)
        | (inputOver && outputOver ? POLLHUP : 0);
  }
}
