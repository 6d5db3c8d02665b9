package dev.ordeal.simulator.net;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/**
 * Gives {@code java.nio} its channels: those of the simulated network for simulated threads, and
 * real ones for all others.
 */
public final class SimulatedSelectorProvider extends SelectorProvider {
  /** The provider that the JDK would use; looked up on first use. */
  private static final class Real {
    private static final SelectorProvider PROVIDER = find();

    private static SelectorProvider find() {
      try {
        Class<?> type = Class.forName("sun.nio.ch.DefaultSelectorProvider");
        Method get = type.getDeclaredMethod("get");
        get.setAccessible(true);
        return (SelectorProvider) get.invoke(null);
      } catch (ReflectiveOperationException e) {
        throw new ExceptionInInitializerError(e);
      }
    }
  }

  /** Called by the JDK, by the name in the property of {@link SelectorProvider}. */
  public SimulatedSelectorProvider() {}

  @Override
  public SocketChannel openSocketChannel() throws IOException {
    return Sockets.isSimulated()
        ? new SimulatedSocketChannel(this, new Endpoint())
        : Real.PROVIDER.openSocketChannel();
  }

  @Override
  public SocketChannel openSocketChannel(ProtocolFamily family) throws IOException {
    return Sockets.isSimulated() && family instanceof StandardProtocolFamily ip && isInternet(ip)
        ? openSocketChannel()
        : Real.PROVIDER.openSocketChannel(family);
  }

  @Override
  public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) throws IOException {
    return Sockets.isSimulated() && family instanceof StandardProtocolFamily ip && isInternet(ip)
        ? openServerSocketChannel()
        : Real.PROVIDER.openServerSocketChannel(family);
  }

  private static boolean isInternet(StandardProtocolFamily family) {
    return family != StandardProtocolFamily.UNIX;
  }

  @Override
  public ServerSocketChannel openServerSocketChannel() throws IOException {
    return Sockets.isSimulated()
        ? new SimulatedServerSocketChannel(this)
        : Real.PROVIDER.openServerSocketChannel();
  }

  @Override
  public AbstractSelector openSelector() throws IOException {
    return Sockets.isSimulated() ? new SimulatedSelector(this) : Real.PROVIDER.openSelector();
  }

  @Override
  public Pipe openPipe() throws IOException {
    return Sockets.isSimulated() ? new SimulatedPipe(this) : Real.PROVIDER.openPipe();
  }

  @Override
  public DatagramChannel openDatagramChannel() throws IOException {
    return Sockets.isSimulated()
        ? new SimulatedDatagramChannel(this, true)
        : Real.PROVIDER.openDatagramChannel();
  }

  @Override
  public DatagramChannel openDatagramChannel(ProtocolFamily family) throws IOException {
    return Sockets.isSimulated()
        ? openDatagramChannel()
        : Real.PROVIDER.openDatagramChannel(family);
  }
}
