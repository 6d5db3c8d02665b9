package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/** Names in the simulated network. */
public final class NetworkHooks {

  private NetworkHooks() {}

  /** Returns the addresses of a host; null if the caller is not simulated. */
  public static Stream<InetAddress> lookupByName(String name) throws UnknownHostException {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return null;
    }
    if (name.equals("localhost")) {
      return Stream.of(InetAddress.getByAddress(name, new byte[] {127, 0, 0, 1}));
    }
    InetAddress address = process.network().lookup(name);
    if (address == null) {
      throw new UnknownHostException(name + ": the simulated network has no host of this name");
    }
    return Stream.of(address);
  }

  /** Returns the name of a host; null if the caller is not simulated. */
  public static String lookupByAddress(byte[] bytes) throws UnknownHostException {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return null;
    }
    InetAddress address = InetAddress.getByAddress(bytes);
    if (address.isLoopbackAddress()) {
      return "localhost";
    }
    String name = process.network().nameOf(address);
    if (name == null) {
      throw new UnknownHostException(address.getHostAddress());
    }
    return name;
  }

  /** Returns the address of the process's host; null if the caller is not simulated. */
  public static InetAddress localHost() {
    SimulatedProcess process = Running.process();
    return process == null ? null : process.network().address();
  }

  /** Sends a packet to an address and waits for its return. */
  @Replaces(type = "java/net/InetAddress")
  public static boolean isReachable(InetAddress address, int timeoutMillis) throws IOException {
    SimulatedProcess process = Running.process();
    return process == null
        ? address.isReachable(timeoutMillis)
        : process.network().reaches(address, timeoutMillis);
  }
}
