package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.GeneratedFile.Tree;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;

/** The files of {@code /proc/net}, which list the sockets that processes have open. */
final class SocketViews {
  private static final int ESTABLISHED = 1;
  private static final int SYN_SENT = 2;
  private static final int CLOSE = 7;
  private static final int CLOSE_WAIT = 8;
  private static final int LISTEN = 10;
  private static final int UNIX_ACCEPTS = 0x10000;
  private static final int UNIX_UNCONNECTED = 1;
  private static final int UNIX_CONNECTED = 3;

  private final HostKernel kernel;

  SocketViews(HostKernel kernel) {
    this.kernel = kernel;
  }

  Tree tree() {
    Tree net = new Tree();
    if (kernel.isContainer()) {
      net.text("route", NetworkDevice.of(kernel.network()).get(1)::routes);
    }
    return net.text("tcp", () -> internet(LinuxSocket.AF_INET, LinuxSocket.SOCK_STREAM))
        .text("tcp6", () -> internet(LinuxSocket.AF_INET6, LinuxSocket.SOCK_STREAM))
        .text("udp", () -> internet(LinuxSocket.AF_INET, LinuxSocket.SOCK_DGRAM))
        .text("udp6", () -> internet(LinuxSocket.AF_INET6, LinuxSocket.SOCK_DGRAM))
        .text("unix", this::unix)
        .line("if_inet6", "00000000000000000000000000000001 01 80 10 80       lo")
        .line(
            "dev",
            "Inter-| Receive | Transmit\n face |bytes packets errs drop fifo frame compressed multicast|bytes packets errs drop fifo colls carrier compressed\n    lo:%1$s\n  eth0:%1$s"
                .formatted(" 0".repeat(16)));
  }

  private int userOf(LinuxSocket socket) {
    return kernel.processes().stream()
        .filter(each ->
            each.descriptors().numbers().stream()
                .map(each.descriptors()::get)
                .anyMatch(socket::equals))
        .findFirst()
        .orElseThrow()
        .credentials()
        .effective()
        .user();
  }

  private List<LinuxSocket> sockets(int family) {
    return kernel.processes().stream()
        .map(LinuxProcess::descriptors)
        .flatMap(table -> table.numbers().stream().map(table::get))
        .filter(LinuxSocket.class::isInstance)
        .map(LinuxSocket.class::cast)
        .filter(socket -> socket.family == family)
        .distinct()
        .toList();
  }

  private String internet(int family, int type) {
    StringBuilder text =
        new StringBuilder(
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n");
    int line = 0;
    for (LinuxSocket socket : sockets(family)) {
      byte[] local = socket.localAddress();
      if (socket.type == type
          && InetAddresses.port(local) != 0
          && (type == LinuxSocket.SOCK_DGRAM || state(socket) != CLOSE)) {
        byte[] remote =
            socket.isConnected() || state(socket) == SYN_SENT
                ? socket.peerAddress()
                : new byte[local.length];
        text.append(
            String.format(
                Locale.ROOT,
                "%4d: %s %s %02X 00000000:%08X 00:00000000 00000000 %5d        0 %d 1 0000000000000000\n",
                line++,
                hex(local),
                hex(remote),
                state(socket),
                socket.type == LinuxSocket.SOCK_STREAM ? socket.available() : 0,
                userOf(socket),
                socket.attributes().number));
      }
    }
    return text.toString();
  }

  static int state(LinuxSocket socket) {
    if (socket.listens()) {
      return LISTEN;
    }
    if (socket instanceof TcpSocket tcp && tcp.isConnecting()) {
      return SYN_SENT;
    }
    if (!socket.isConnected()) {
      return CLOSE;
    }
    return socket instanceof TcpSocket tcp && tcp.isInputOver() ? CLOSE_WAIT : ESTABLISHED;
  }

  /** Linux prints an address as numbers of 32 bits in the machine's byte order. */
  private static String hex(byte[] address) {
    StringBuilder text = new StringBuilder();
    for (ByteBuffer host = Struct.wrap(InetAddresses.hostBytes(address)); host.hasRemaining(); ) {
      text.append("%08X".formatted(host.getInt()));
    }
    return text + ":%04X".formatted(InetAddresses.port(address));
  }

  private String unix() {
    StringBuilder text =
        new StringBuilder("Num       RefCount Protocol Flags    Type St Inode Path\n");
    for (LinuxSocket socket : sockets(LinuxSocket.AF_UNIX)) {
      text.append(
          "0000000000000000: 00000002 00000000 %08X %04X %02X %s%s\n"
              .formatted(
                  socket.listens() ? UNIX_ACCEPTS : 0,
                  socket.type,
                  socket.isConnected() ? UNIX_CONNECTED : UNIX_UNCONNECTED,
                  socket.attributes().number,
                  SocketAddresses.inWords(socket.localAddress())
                      .map(path -> " " + Struct.asBytes(path))
                      .orElse("")));
    }
    return text.toString();
  }
}
