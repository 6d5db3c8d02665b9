package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.net.TcpPort;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Calls on sockets. None of them reaches the real kernel, so no real socket ever exists. */
final class SocketCalls {

  private static final int TYPE_BITS = 0xf;
  private static final int IPPROTO_TCP = 6;
  private static final int IPPROTO_UDP = 17;
  private static final int IPPROTO_MPTCP = 262;
  private static final int NETLINK_ROUTE = 0;
  private static final int NETLINK_AUDIT = 9;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final int MSG_WAITFORONE = 0x1_0000;
  private static final int MSG_CMSG_CLOEXEC = 0x4000_0000;
  private static final int SHUT_RD = 0;
  private static final int SHUT_WR = 1;

  private static final int MSGHDR_BYTES = 56;
  private static final int MMSGHDR_BYTES = 64;
  private static final int MSG_NAMELEN = 8;
  private static final int MSG_IOV = 16;
  private static final int MSG_IOVLEN = 24;
  private static final int MSG_CONTROL = 32;
  private static final int MSG_CONTROLLEN = 40;
  private static final int MSG_FLAGS = 48;

  private final HostKernel kernel;
  private final Map<String, UnixSocket> unixNames = new TreeMap<>();

  SocketCalls(HostKernel kernel) {
    this.kernel = kernel;
  }

  void register(CallTable table) {
    table.simulate(Sys.SOCKET, call -> create(call).open(call, call.intArg(1)));
    table.simulate(Sys.SOCKETPAIR, this::createPair);
    table.simulate(
        Sys.BIND,
        succeeding(call -> socket(call).bind(call, address(call, call.arg(1), call.intArg(2)))));
    table.simulate(
        Sys.CONNECT,
        succeeding(call -> socket(call).connect(call, address(call, call.arg(1), call.intArg(2)))));
    table.simulate(Sys.LISTEN, succeeding(call -> socket(call).listen(call, call.intArg(1))));
    table.simulate(
        Sys.SHUTDOWN,
        succeeding(
            call -> socket(call).shutDown(call.intArg(1) != SHUT_WR, call.intArg(1) != SHUT_RD)));
    table.simulate(Sys.ACCEPT, call -> accept(call, 0));
    table.simulate(Sys.ACCEPT4, call -> accept(call, call.intArg(3)));
    table.simulate(
        Sys.GETSOCKNAME,
        succeeding(call -> reply(call, call.arg(1), call.arg(2), socket(call).localAddress())));
    table.simulate(Sys.GETPEERNAME, succeeding(this::peerName));
    table.simulate(
        Sys.SETSOCKOPT,
        succeeding(call ->
            socket(call)
                .settings
                .set(call.intArg(1), call.intArg(2), read(call, call.arg(3), call.intArg(4)))));
    table.simulate(
        Sys.GETSOCKOPT,
        succeeding(call ->
            reply(
                call,
                call.arg(3),
                call.arg(4),
                socket(call).settings.get(call.intArg(1), call.intArg(2)))));
    table.simulate(
        Sys.SENDTO,
        call ->
            socket(call)
                .send(
                    call,
                    IoVector.single(call),
                    address(call, call.arg(4), call.intArg(5)),
                    List.of(),
                    call.intArg(3)));
    table.simulate(Sys.SENDMSG, call -> sendMessage(call, call.arg(1), call.intArg(2)));
    table.simulate(Sys.SENDMMSG, this::sendMessages);
    table.simulate(Sys.RECVFROM, this::receiveFrom);
    table.simulate(Sys.RECVMSG, call -> receiveMessage(call, call.arg(1), call.intArg(2)));
    table.simulate(Sys.RECVMMSG, this::receiveMessages);
  }

  private static CallTable.Handler succeeding(Consumer<Call> action) {
    return call -> {
      action.accept(call);
      return 0;
    };
  }

  private static LinuxSocket socket(Call call) {
    return call.description(0, LinuxSocket.class, Errno.ENOTSOCK);
  }

  private static byte[] address(Call call, long pointer, int length) {
    byte[] address = read(call, pointer, length);
    SocketAddresses.inWords(address).ifPresent(call::mention);
    return address;
  }

  private static byte[] read(Call call, long address, int length) {
    return call.memory()
        .read(address, address == 0 ? 0 : Math.min(length, SocketAddresses.LONGEST));
  }

  /** Writes as much of a value as the program has room for, and then its whole length. */
  private static void reply(Call call, long address, long lengthAddress, byte[] value) {
    if (address != 0) {
      int room = Math.max(0, call.memory().readInt(lengthAddress));
      call.memory().write(address, Arrays.copyOf(value, Math.min(room, value.length)));
      call.memory().writeInt(lengthAddress, value.length);
    }
  }

  private LinuxSocket create(Call call) {
    int family = call.intArg(0);
    int type = call.intArg(1) & TYPE_BITS;
    int protocol = call.intArg(2);
    boolean isInternet = family == LinuxSocket.AF_INET || family == LinuxSocket.AF_INET6;
    if (family == LinuxSocket.AF_UNIX
        && (type == LinuxSocket.SOCK_STREAM
            || type == LinuxSocket.SOCK_DGRAM
            || type == LinuxSocket.SOCK_SEQPACKET)) {
      return new UnixSocket(kernel, type, Peer.of(call), unixNames);
    }
    if (isInternet
        && type == LinuxSocket.SOCK_STREAM
        && (protocol == 0 || protocol == IPPROTO_TCP)) {
      return new TcpSocket(kernel, family, new TcpPort());
    }
    if (isInternet
        && type == LinuxSocket.SOCK_DGRAM
        && (protocol == 0 || protocol == IPPROTO_UDP)) {
      return new UdpSocket(kernel, family);
    }
    if (family == LinuxSocket.AF_NETLINK
        && (protocol == NETLINK_ROUTE || protocol == NETLINK_SOCK_DIAG)) {
      return new RouteSocket(kernel, call.process().id(), protocol == NETLINK_ROUTE);
    }
    // Many real machines lack these, so programs try them and go on.
    if (protocol == IPPROTO_MPTCP
        || (family == LinuxSocket.AF_NETLINK && protocol == NETLINK_AUDIT)) {
      throw Errno.EPROTONOSUPPORT.error();
    }
    throw kernel.refuse(
        "sockets of family " + family + ", type " + type + " and protocol " + protocol,
        Errno.EAFNOSUPPORT);
  }

  private long createPair(Call call) {
    if (!(create(call) instanceof UnixSocket first)) {
      throw Errno.EOPNOTSUPP.error();
    }
    return call.reply(
        3,
        Struct.ints(
            first.open(call, call.intArg(1)), first.createPeer().open(call, call.intArg(1))));
  }

  private long accept(Call call, int flags) {
    LinuxSocket accepted = socket(call).accept(call);
    SocketAddresses.inWords(accepted.peerAddress()).ifPresent(call::mention);
    reply(call, call.arg(1), call.arg(2), accepted.peerAddress());
    return accepted.open(call, flags);
  }

  private void peerName(Call call) {
    if (!socket(call).isConnected()) {
      throw Errno.ENOTCONN.error();
    }
    reply(call, call.arg(1), call.arg(2), socket(call).peerAddress());
  }

  private static IoVector buffers(Call call, ByteBuffer header) {
    return IoVector.at(call.memory(), header.getLong(MSG_IOV), header.getLong(MSG_IOVLEN));
  }

  private long sendMessage(Call call, long address, int flags) {
    ByteBuffer header = call.memory().struct(address, MSGHDR_BYTES);
    LinuxSocket socket = socket(call);
    long controlBytes = header.getLong(MSG_CONTROLLEN);

    IoVector from = buffers(call, header);
    byte[] to = address(call, header.getLong(0), header.getInt(MSG_NAMELEN));
    List<PassedDescriptor> descriptors =
        ControlMessages.descriptors(call, socket, header.getLong(MSG_CONTROL), controlBytes)
            .stream()
            .map(number -> new PassedDescriptor(kernel, call, number))
            .toList();
    return socket.send(call, from, to, descriptors, flags);
  }

  private long sendMessages(Call call) {
    long sent = 0;
    try {
      for (; sent < call.intArg(2); sent++) {
        long address = call.arg(1) + sent * MMSGHDR_BYTES;
        call.memory()
            .writeInt(address + MSGHDR_BYTES, (int) sendMessage(call, address, call.intArg(3)));
      }
      return sent;
    } catch (ErrnoException e) {
      return sent > 0 ? sent : e.result();
    }
  }

  private long receiveFrom(Call call) {
    IoVector into = IoVector.single(call);
    LinuxSocket.Message message = socket(call).receive(call, into.length(), call.intArg(3));
    int copied = into.scatter(message.onlyData());
    reply(call, call.arg(4), call.arg(5), message.address());
    return call.has(3, LinuxSocket.MSG_TRUNC) ? message.data().length : copied;
  }

  /** As on Linux, the time-out is looked at only after each message. */
  private long receiveMessages(Call call) {
    Deadline deadline = TimeStruct.TIMESPEC.timeOut(call, 4);
    int flags = call.intArg(3);
    long count = 0;
    try {
      while (count < call.intArg(2) && (count == 0 || kernel.clocks().until(deadline) > 0)) {
        long address = call.arg(1) + count * MMSGHDR_BYTES;
        call.memory().writeInt(address + MSGHDR_BYTES, (int) receiveMessage(call, address, flags));
        count++;
        flags |= call.has(3, MSG_WAITFORONE) ? LinuxSocket.MSG_DONTWAIT : 0;
      }
      return count;
    } catch (ErrnoException e) {
      return count > 0 ? count : e.result();
    }
  }

  private long receiveMessage(Call call, long address, int flags) {
    ByteBuffer header = call.memory().struct(address, MSGHDR_BYTES);
    IoVector into = buffers(call, header);
    LinuxSocket socket = socket(call);
    LinuxSocket.Message message = socket.receive(call, into.length(), flags);
    ControlMessages control =
        new ControlMessages(
            call, header.getLong(MSG_CONTROL) == 0 ? 0 : header.getLong(MSG_CONTROLLEN));
    if (socket.settings.passesCredentials()) {
      message.process().ifPresent(control::addCredentials);
    }
    socket.describe(message, control);
    control.addDescriptors(message.descriptors(), (flags & MSG_CMSG_CLOEXEC) != 0);
    int copied = into.scatter(message.onlyData());
    reply(call, header.getLong(0), address + MSG_NAMELEN, message.address());
    call.memory().write(header.getLong(MSG_CONTROL), control.bytes());
    call.memory().write(address + MSG_CONTROLLEN, Struct.longs(control.bytes().length));
    call.memory()
        .writeInt(
            address + MSG_FLAGS,
            control.flags() | (copied < message.data().length ? LinuxSocket.MSG_TRUNC : 0));
    return (flags & LinuxSocket.MSG_TRUNC) != 0 ? message.data().length : copied;
  }
}
