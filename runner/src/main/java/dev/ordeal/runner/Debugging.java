package dev.ordeal.runner;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Optional;

/** Lets a debugger attach to the JVM that simulates, which is not the one that an IDE starts. */
public final class Debugging {

  /** The property with the port on which the JVM that simulates waits for a debugger. */
  private static final String PROPERTY = "ordeal.debug";

  private Debugging() {}

  /** Returns whether a debugger is wanted. Classes are then loaded anew for each process. */
  public static boolean isOn() {
    return !System.getProperty(PROPERTY, "").isEmpty();
  }

  /**
   * Returns the port that the user has chosen.
   *
   * @throws IllegalStateException if the property is not a port number
   */
  static Optional<Integer> port() {
    if (!isOn()) {
      return Optional.empty();
    }
    String port = System.getProperty(PROPERTY);
    if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
      throw new IllegalStateException(
          "-D" + PROPERTY + " must be a port such as 5005, not '" + port + "'");
    }
    return Optional.of(Integer.valueOf(port));
  }

  /** Listens on that port in place of a JVM in a container. */
  static Optional<ServerSocketChannel> listen() throws IOException {
    return isOn()
        ? Optional.of(
            ServerSocketChannel.open()
                .bind(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port().orElseThrow())))
        : Optional.empty();
  }

  /** Returns the debug options for the JVM that simulates, and prints how to attach to it. */
  static List<String> options(Optional<Integer> port) {
    if (port.isEmpty()) {
      if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(
              option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"))) {
        System.err.println(
            "This JVM is being debugged, but the simulation runs in another one, so its breakpoints"
                + " are not hit. Add -D"
                + PROPERTY
                + "=5005 and attach the debugger to that port.");
      }
      return List.of();
    }
    System.err.println("The simulation waits for a debugger.");
    return List.of(
        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:" + port.get(),
        // A thread at a breakpoint is not stuck.
        "-Dordeal.longest-step=" + Integer.MAX_VALUE);
  }
}
