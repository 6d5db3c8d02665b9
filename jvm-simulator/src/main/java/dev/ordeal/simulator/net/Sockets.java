package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.SocketImpl;
import java.nio.channels.DatagramChannel;
import java.nio.channels.spi.SelectorProvider;

/** Creates sockets: simulated ones for simulated threads, and real ones for all others. */
public final class Sockets {
  private static final MethodHandle REAL = real();

  private Sockets() {}

  private static MethodHandle real() {
    try {
      return MethodHandles.privateLookupIn(SocketImpl.class, MethodHandles.lookup())
          .findStatic(
              SocketImpl.class,
              "createPlatformSocketImpl",
              MethodType.methodType(SocketImpl.class, boolean.class));
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** Creates a socket, for a server or a client. */
  public static SocketImpl create(boolean server) {
    if (isSimulated()) {
      return server
          ? new SimulatedSocket(SocketOptionValues.ofJavaServer())
          : new SimulatedSocket();
    }
    try {
      return (SocketImpl) REAL.invoke(server);
    } catch (Throwable e) {
      throw new IllegalStateException("the JDK cannot create a socket", e);
    }
  }

  /** Opens the channel behind a simulated UDP socket, which an interrupt does not close. */
  public static DatagramChannel datagramChannel() {
    return new SimulatedDatagramChannel(SelectorProvider.provider(), false);
  }

  static boolean isSimulated() {
    return CurrentLoop.inside() != null && CurrentLoop.get().current() != null;
  }
}
