package dev.ordeal.target.jgroups.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Map;
import org.jgroups.util.DefaultSocketFactory;

/**
 * Makes sockets that reach a member at the address that this node has for it, as behind a router
 * that translates addresses. Members tell each other one address for all, but each link may have an
 * address of its own.
 */
final class Links extends DefaultSocketFactory {
  private final Map<InetSocketAddress, InetSocketAddress> translations;

  /**
   * Creates the factory.
   *
   * @param translations from the address that a member announces to the one to connect to
   */
  Links(Map<InetSocketAddress, InetSocketAddress> translations) {
    this.translations = Map.copyOf(translations);
  }

  @Override
  public Socket createSocket(String service) {
    return new Socket() {
      @Override
      public void connect(SocketAddress announced, int timeoutMillis) throws IOException {
        InetSocketAddress address = translations.get(announced);
        if (address == null) {
          throw new IOException("no link leads to " + announced);
        }
        super.connect(address, timeoutMillis);
      }
    };
  }
}
