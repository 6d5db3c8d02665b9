package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The part of rtnetlink(7) by which programs list their interfaces: {@code lo} and {@code eth0}.
 * Other lists are empty.
 */
final class RouteSocket extends LinuxSocket {

  private static final int HEADER_BYTES = 16;
  private static final int TYPE = 4;
  private static final int FLAGS = 6;
  private static final int SEQUENCE = 8;
  private static final short NLM_F_MULTI = 2;
  private static final int NLM_F_ROOT = 0x100;
  private static final short NLMSG_ERROR = 2;
  private static final short NLMSG_DONE = 3;
  private static final short RTM_NEWLINK = 16;
  private static final short RTM_GETLINK = 18;
  private static final short RTM_NEWADDR = 20;
  private static final short RTM_GETADDR = 22;
  private static final short IFLA_IFNAME = 3;
  private static final short IFA_ADDRESS = 1;
  private static final short IFA_LOCAL = 2;
  private static final short IFA_LABEL = 3;

  private final ByteQueue answers = new ByteQueue();
  private final int id;

  private final boolean isForRoutes;

  /** Creates one for rtnetlink(7), or else for sock_diag(7). */
  RouteSocket(HostKernel kernel, int id, boolean isForRoutes) {
    super(kernel, AF_NETLINK, SOCK_DGRAM);
    this.id = id;
    this.isForRoutes = isForRoutes;
  }

  @Override
  void bind(Call call, byte[] address) {}

  @Override
  void connect(Call call, byte[] address) {}

  @Override
  boolean isConnected() {
    return true;
  }

  @Override
  byte[] localAddress() {
    return Struct.ints(AF_NETLINK, id, 0);
  }

  @Override
  byte[] peerAddress() {
    return Struct.ints(AF_NETLINK, 0, 0);
  }

  @Override
  int readiness(Task asking) {
    return POLLOUT | (answers.isEmpty() ? 0 : POLLIN);
  }

  @Override
  Message take(int most, boolean keep) {
    return new Message(answers.read(answers.firstLength(), keep), peerAddress());
  }

  @Override
  int put(Call call, Message message) {
    byte[] data = message.data();
    ByteBuffer request = Struct.wrap(data);
    if (data.length < HEADER_BYTES || (request.getShort(FLAGS) & NLM_F_ROOT) == 0) {
      throw kernel.refuse("netlink requests other than lists", Errno.EOPNOTSUPP);
    }
    if (!isForRoutes) {
      // A kernel without the modules of sock_diag says so, and programs then read /proc/net.
      answer(
          request,
          NLMSG_ERROR,
          Struct.ints((int) Errno.ENOENT.result()),
          Arrays.copyOf(data, HEADER_BYTES));
      changed();
      return data.length;
    }
    for (NetworkDevice device : NetworkDevice.of(host.network())) {
      byte[] name = Struct.text(device.name());
      byte[] host = device.address().getAddress();
      if (request.getShort(TYPE) == RTM_GETLINK) {
        answer(
            request,
            RTM_NEWLINK,
            Struct.ints(0, device.index(), device.flags(), 0),
            attribute(IFLA_IFNAME, name));
      } else if (request.getShort(TYPE) == RTM_GETADDR) {
        answer(
            request,
            RTM_NEWADDR,
            Struct.ints(AF_INET | (device.prefixBits() << Byte.SIZE), device.index()),
            attribute(IFA_ADDRESS, host),
            attribute(IFA_LOCAL, host),
            attribute(IFA_LABEL, name));
      }
    }
    answer(request, NLMSG_DONE, Struct.ints(0));
    changed();
    return data.length;
  }

  private void answer(ByteBuffer request, short kind, byte[]... parts) {
    byte[] message = new byte[HEADER_BYTES + Stream.of(parts).mapToInt(part -> part.length).sum()];
    ByteBuffer struct =
        Struct.wrap(message)
            .putInt(message.length)
            .putShort(kind)
            .putShort(NLM_F_MULTI)
            .putInt(request.getInt(SEQUENCE))
            .putInt(id);
    Stream.of(parts).forEach(struct::put);
    answers.add(message);
  }

  private static byte[] attribute(short kind, byte[] value) {
    int length = Integer.BYTES + value.length;
    return Struct.of(length + Math.floorMod(-length, Integer.BYTES))
        .putShort((short) length)
        .putShort(kind)
        .put(value)
        .array();
  }
}
