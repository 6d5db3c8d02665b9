package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.net.HostNetwork;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/** A network interface of a host, and the requests of netdevice(7) that ask about it. */
record NetworkDevice(int index, String name, InetAddress address, int prefixBits) {
  private static final int SIOCGIFNAME = 0x8910;
  private static final int SIOCGIFCONF = 0x8912;
  private static final int SIOCGIFFLAGS = 0x8913;
  private static final int SIOCGIFADDR = 0x8915;
  private static final int SIOCGIFBRDADDR = 0x8919;
  private static final int SIOCGIFNETMASK = 0x891b;
  private static final int SIOCGIFMTU = 0x8921;
  private static final int SIOCGIFHWADDR = 0x8927;
  private static final int SIOCGIFINDEX = 0x8933;
  private static final int NAME_BYTES = 16;
  private static final int IFREQ_BYTES = 40;
  private static final int UP_AND_RUNNING = 0x41;
  private static final int IFF_BROADCAST = 2;
  private static final int IFF_LOOPBACK = 8;
  private static final int RTF_UP = 1;
  private static final int RTF_GATEWAY = 2;
  private static final int ARPHRD_LOOPBACK = 772;

  /** ARPHRD_ETHER, and then 02:42, which Docker too puts before the IP address. */
  private static final int ETHERNET = 0x4202_0001;

  static List<NetworkDevice> of(HostNetwork network) {
    return List.of(
        new NetworkDevice(1, "lo", HostNetwork.LOOPBACK, 8),
        new NetworkDevice(2, "eth0", network.address(), network.prefixBits()));
  }

  int flags() {
    return UP_AND_RUNNING | (address.isLoopbackAddress() ? IFF_LOOPBACK : IFF_BROADCAST);
  }

  static boolean isRequest(int request) {
    return request >= SIOCGIFNAME && request <= SIOCGIFINDEX;
  }

  static long ioctl(Call call, HostNetwork network) {
    long value = call.arg(2) + NAME_BYTES;
    switch (call.intArg(1)) {
      case SIOCGIFCONF -> list(call, of(network));
      case SIOCGIFNAME ->
          call.reply(
              2,
              Struct.text(find(network, each -> each.index == call.memory().readInt(value)).name));
      default -> {
        String name = call.memory().readText(call.arg(2), NAME_BYTES);
        call.memory().write(value, find(network, each -> each.name.equals(name)).answer(call));
      }
    }
    return 0;
  }

  private static NetworkDevice find(HostNetwork network, Predicate<NetworkDevice> wanted) {
    return of(network).stream().filter(wanted).findFirst().orElseThrow(Errno.ENODEV::error);
  }

  private static void list(Call call, List<NetworkDevice> all) {
    long buffer = call.memory().readLong(call.arg(2) + Long.BYTES);
    int count =
        buffer == 0
            ? all.size()
            : Math.min(all.size(), Math.max(0, call.memory().readInt(call.arg(2))) / IFREQ_BYTES);
    ByteBuffer entries = Struct.of(count * IFREQ_BYTES);
    for (int i = 0; i < count; i++) {
      entries
          .put(i * IFREQ_BYTES, Struct.text(all.get(i).name))
          .put(i * IFREQ_BYTES + NAME_BYTES, socketAddress(all.get(i).bits()));
    }
    call.memory().writeIfWanted(buffer, Struct.bytes(entries));
    call.memory().writeInt(call.arg(2), entries.capacity());
  }

  private byte[] answer(Call call) {
    int mask = mask();
    boolean isLoopback = address.isLoopbackAddress();
    return switch (call.intArg(1)) {
      case SIOCGIFINDEX -> Struct.ints(index);
      case SIOCGIFFLAGS -> Struct.ints(flags());
      case SIOCGIFMTU -> Struct.ints(mtu());
      case SIOCGIFADDR -> socketAddress(bits());
      case SIOCGIFNETMASK -> socketAddress(mask);
      case SIOCGIFBRDADDR -> socketAddress(isLoopback ? 0 : bits() | ~mask);
      case SIOCGIFHWADDR ->
          isLoopback ? Struct.ints(ARPHRD_LOOPBACK, 0) : Struct.ints(ETHERNET, bits());
      default -> throw Description.unknownIoctl(call);
    };
  }

  private int mask() {
    return Integer.reverseBytes(-1 << (Integer.SIZE - prefixBits));
  }

  private int mtu() {
    return address.isLoopbackAddress() ? 65_536 : 1500;
  }

  /** Returns its folder in {@code /sys/class/net}. */
  GeneratedFile.Tree files() {
    boolean isLoopback = address.isLoopbackAddress();
    return new GeneratedFile.Tree()
        .line(
            "address",
            isLoopback
                ? "00:00:00:00:00:00"
                : "02:42:" + HexFormat.ofDelimiter(":").formatHex(address.getAddress()))
        .line("ifindex", index)
        .line("mtu", mtu())
        .line("operstate", isLoopback ? "unknown" : "up");
  }

  /** Returns {@code /proc/net/route}, with the first address of its subnet as the gateway. */
  String routes() {
    String row = "%s\t%08X\t%08X\t%04X\t0\t0\t0\t%08X\t0\t0\t0\n";
    int subnet = bits() & mask();
    return "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"
        + row.formatted(name, 0, subnet | Integer.reverseBytes(1), RTF_UP | RTF_GATEWAY, 0)
        + row.formatted(name, subnet, 0, RTF_UP, mask());
  }

  /** Returns its address as a field of a structure. */
  int bits() {
    return Struct.wrap(address.getAddress()).getInt();
  }

  private static byte[] socketAddress(int bits) {
    return Struct.ints(LinuxSocket.AF_INET, bits, 0, 0);
  }
}
