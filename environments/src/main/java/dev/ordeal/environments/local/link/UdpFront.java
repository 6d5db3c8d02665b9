package dev.ordeal.environments.local.link;

import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A UDP port of a {@link PortRelay}. Each client gets a socket of its own, for its answers. */
final class UdpFront implements PortRelay.Front {
  private static final Log LOG = Log.of(UdpFront.class);
  private static final int MOST_CLIENTS = 512;

  /** Further datagrams are lost, as they are in a full queue. */
  private static final int MOST_DELAYED = 1024;

  private interface Transfer {
    void run() throws IOException;
  }

  private final SelectorLoop loop;
  private final DatagramChannel front = DatagramChannel.open();
  private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);

  /** The client that was heard least recently comes first. */
  private final Map<SocketAddress, DatagramChannel> clients = new LinkedHashMap<>(16, 0.75f, true);

  private Optional<PortRelay.Route> route = Optional.empty();
  private int delayed;

  UdpFront(SelectorLoop loop, InetSocketAddress address) throws IOException {
    this.loop = loop;
    try {
      whenReadable(front.bind(address), this::fromClient);
    } catch (IOException e) {
      front.close();
      throw e;
    }
  }

  private void whenReadable(DatagramChannel channel, Transfer transfer) throws IOException {
    loop.register(channel, () -> attempt(transfer)).interestOps(SelectionKey.OP_READ);
  }

  private static void attempt(Transfer transfer) {
    try {
      transfer.run();
    } catch (IOException e) {
      LOG.debug("a datagram was lost", e);
    }
  }

  private void fromClient() throws IOException {
    SocketAddress client = front.receive(buffer.clear());
    if (client == null || route.isEmpty()) {
      return;
    }
    if (!clients.containsKey(client)) {
      if (clients.size() == MOST_CLIENTS) {
        forget(clients.keySet().iterator().next());
      }
      DatagramChannel back = DatagramChannel.open();
      clients.put(client, back);
      whenReadable(back.connect(route.get().server()), () -> fromServer(back, client));
    }
    send(clients.get(client), route.get().server());
  }

  private void fromServer(DatagramChannel back, SocketAddress client) throws IOException {
    if (back.receive(buffer.clear()) != null) {
      send(front, client);
    }
  }

  private void send(DatagramChannel channel, SocketAddress to) throws IOException {
    PortRelay.Route way = route.orElseThrow();
    if (way.isCut() || delayed == MOST_DELAYED) {
      return;
    }
    if (way.delayNanos() == 0) {
      channel.send(buffer.flip(), to);
      return;
    }
    ByteBuffer kept = ByteBuffer.allocate(buffer.position()).put(buffer.flip()).flip();
    delayed++;
    loop.at(
        loop.now() + way.delayNanos(),
        () -> {
          delayed--;
          attempt(() -> channel.send(kept, to));
        });
  }

  private void forget(SocketAddress client) {
    attempt(clients.remove(client)::close);
  }

  @Override
  public void lead(Optional<PortRelay.Route> next) {
    if (!next.map(PortRelay.Route::server).equals(route.map(PortRelay.Route::server))) {
      dropConnections();
    }
    route = next;
  }

  @Override
  public void dropConnections() {
    List.copyOf(clients.keySet()).forEach(this::forget);
  }

  @Override
  public boolean hasClients() {
    return false;
  }

  @Override
  public int number() {
    return front.socket().getLocalPort();
  }

  @Override
  public void close() throws IOException {
    dropConnections();
    front.close();
  }
}
