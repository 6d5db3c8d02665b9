package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The network interfaces of a host: {@code eth0} and {@code lo}. */
public final class InterfaceHooks {
  private static final String INTERFACE = "java/net/NetworkInterface";
  private static final String LOOPBACK = "lo";
  private static final int PACKET_BYTES = 1_500;
  private static final int LOOPBACK_PACKET_BYTES = 65_536;

  private InterfaceHooks() {}

  // ---- the last argument is the answer of the real machine

  /** Returns all interfaces, in the order of Linux. */
  public static NetworkInterface[] all(NetworkInterface[] real) throws UnknownHostException {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return real;
    }
    InetAddress own = process.network().address();
    byte[] broadcast = own.getAddress();
    broadcast[3] = -1;
    return new NetworkInterface[] {
      create("eth0", 2, own, 24, InetAddress.getByAddress(broadcast)),
      create(LOOPBACK, 1, HostNetwork.LOOPBACK, 8, null)
    };
  }

  /** Returns the interface with a name; null if there is none. */
  public static NetworkInterface byName(String name, NetworkInterface real) throws IOException {
    return find(each -> each.getName().equals(name), real);
  }

  /** Returns the interface with an index; null if there is none. */
  public static NetworkInterface byIndex(int index, NetworkInterface real) throws IOException {
    return find(each -> each.getIndex() == index, real);
  }

  /** Returns the interface with an address; null if there is none. */
  public static NetworkInterface byAddress(InetAddress address, NetworkInterface real)
      throws IOException {
    return find(each -> each.getInetAddresses().nextElement().equals(address), real);
  }

  private static NetworkInterface find(Predicate<NetworkInterface> wanted, NetworkInterface real)
      throws IOException {
    return Running.process() == null
        ? real
        : Stream.of(all(null)).filter(wanted).findFirst().orElse(null);
  }

  private static NetworkInterface create(
      String name, int index, InetAddress address, int prefix, InetAddress broadcast) {
    try {
      InterfaceAddress binding = create(InterfaceAddress.class);
      set(binding, "address", address);
      set(binding, "broadcast", broadcast);
      set(binding, "maskLength", (short) prefix);
      NetworkInterface made = create(NetworkInterface.class);
      set(made, "name", name);
      set(made, "displayName", name);
      set(made, "index", index);
      set(made, "addrs", new InetAddress[] {address});
      set(made, "bindings", new InterfaceAddress[] {binding});
      set(made, "childs", new NetworkInterface[0]);
      return made;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has another java.net.NetworkInterface", e);
    }
  }

  private static <T> T create(Class<T> type) throws ReflectiveOperationException {
    Constructor<T> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }

  private static void set(Object object, String name, Object value)
      throws ReflectiveOperationException {
    Field field = object.getClass().getDeclaredField(name);
    field.setAccessible(true);
    field.set(object, value);
  }

  // ---- called in place of methods, since the real machine may have no interface of that name

  /** {@link NetworkInterface#isUp}. */
  @Replaces(type = INTERFACE)
  public static boolean isUp(NetworkInterface network) throws SocketException {
    return Running.process() != null || network.isUp();
  }

  /** {@link NetworkInterface#isLoopback}. */
  @Replaces(type = INTERFACE)
  public static boolean isLoopback(NetworkInterface network) throws SocketException {
    return Running.process() == null ? network.isLoopback() : network.getName().equals(LOOPBACK);
  }

  /** {@link NetworkInterface#isPointToPoint}. */
  @Replaces(type = INTERFACE)
  public static boolean isPointToPoint(NetworkInterface network) throws SocketException {
    return Running.process() == null && network.isPointToPoint();
  }

  /** {@link NetworkInterface#supportsMulticast}. */
  @Replaces(type = INTERFACE)
  public static boolean supportsMulticast(NetworkInterface network) throws SocketException {
    return Running.process() == null ? network.supportsMulticast() : !isLoopback(network);
  }

  /** {@link NetworkInterface#getMTU}. */
  @Replaces(type = INTERFACE)
  public static int getMTU(NetworkInterface network) throws SocketException {
    if (Running.process() == null) {
      return network.getMTU();
    }
    return isLoopback(network) ? LOOPBACK_PACKET_BYTES : PACKET_BYTES;
  }

  /** {@link NetworkInterface#getHardwareAddress}. */
  @Replaces(type = INTERFACE)
  public static byte[] getHardwareAddress(NetworkInterface network) throws SocketException {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return network.getHardwareAddress();
    }
    byte[] address = process.network().address().getAddress();
    return isLoopback(network)
        ? null
        : new byte[] {2, 0, address[0], address[1], address[2], address[3]};
  }
}
