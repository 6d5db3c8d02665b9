package dev.ordeal.environments.local.link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A TCP port of a {@link PortRelay}. While its server is away it must refuse connections, so it
 * cannot listen. A second socket, which is only bound, keeps other programs from taking the port.
 */
final class TcpFront implements PortRelay.Front {
  private static final int BACKLOG = 4096;

  private final SelectorLoop loop;
  private final InetSocketAddress address;
  private final SocketChannel holder;
  private final LinkListener listener;
  private final DirectionState state = new DirectionState(new SplittableRandom(0));
  private final Set<Connection> connections = new LinkedHashSet<>();
  private Optional<PortRelay.Route> route = Optional.empty();

  TcpFront(SelectorLoop loop, InetSocketAddress wanted) throws IOException {
    this.loop = loop;
    // This socket does not share its port, so it also finds one that another relay holds.
    try (ServerSocketChannel probe = ServerSocketChannel.open()) {
      address = (InetSocketAddress) probe.bind(wanted).getLocalAddress();
    }
    listener = new LinkListener(loop, address, BACKLOG, this::forward, /* sharesPort= */ true);
    holder = SocketChannel.open();
    try {
      // It binds beside connections that have just ended, and then lets no server bind beside it.
      // Linux looks at that only for a port on which something has listened.
      holder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      holder.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      holder.bind(address);
      holder.setOption(StandardSocketOptions.SO_REUSEADDR, false);
      listener.switchTo(LinkListener.State.OPEN);
      listener.close();
    } catch (IOException e) {
      holder.close();
      throw e;
    }
  }

  private void forward(SocketChannel accepted) throws IOException {
    InetSocketAddress server = route.orElseThrow(() -> new IOException("no server")).server();
    Connection connection =
        Connection.dial(loop, accepted, server, state, state, connections::remove);
    if (!connection.isClosed()) {
      connections.add(connection);
    }
  }

  @Override
  public void lead(Optional<PortRelay.Route> next) throws IOException {
    if (!next.equals(route)) {
      route = next;
      state.setCut(next.filter(PortRelay.Route::isCut).isPresent());
      state.setQuality(new LinkQuality(next.map(PortRelay.Route::delayNanos).orElse(0L), 0, 0));
      listener.switchTo(next.isPresent() ? LinkListener.State.OPEN : LinkListener.State.REFUSING);
      List.copyOf(connections).forEach(Connection::turn);
    }
  }

  @Override
  public void dropConnections() {
    List.copyOf(connections).forEach(Connection::abort);
  }

  @Override
  public boolean hasClients() {
    return connections.stream().anyMatch(Connection::hasClient);
  }

  @Override
  public int number() {
    return address.getPort();
  }

  @Override
  public void close() throws IOException {
    try (holder) {
      dropConnections();
      listener.close();
    }
  }
}
