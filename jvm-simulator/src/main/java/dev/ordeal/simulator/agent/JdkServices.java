package dev.ordeal.simulator.agent;

import dev.ordeal.simulator.net.SimulatedSelectorProvider;
import dev.ordeal.simulator.net.Sockets;
import dev.ordeal.simulator.process.PlatformBeans;
import dev.ordeal.simulator.process.SeededRandomProvider;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.Security;
import java.util.TimeZone;
import javax.management.JMException;

/** Puts the simulated network and its randomness where the JDK asks for an implementation. */
final class JdkServices {
  private JdkServices() {}

  // The factories are deprecated, but there is no other way to replace sockets.
  @SuppressWarnings("deprecation")
  static void install() throws IOException, JMException {
    System.setProperty(
        "java.nio.channels.spi.SelectorProvider", SimulatedSelectorProvider.class.getName());
    Socket.setSocketImplFactory(() -> Sockets.create(false));
    ServerSocket.setSocketFactory(() -> Sockets.create(true));
    Security.insertProviderAt(new SeededRandomProvider(), 1);
    Security.setProperty(
        "securerandom.strongAlgorithms",
        SeededRandomProvider.ALGORITHM + ":" + SeededRandomProvider.NAME);
    // This sets the property user.timezone, which processes inherit.
    TimeZone.getDefault();
    // Its beans depend on the JVM's options, so create it before any simulation does.
    PlatformBeans.prepare();
  }
}
