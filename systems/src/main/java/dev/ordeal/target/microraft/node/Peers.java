package dev.ordeal.target.microraft.node;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Carries messages between the nodes, over one TCP connection for each direction. */
final class Peers implements Transport {
  private static final int MOST_WAITING = 500;
  private static final int CONNECT_MILLIS = 1_000;
  private static final int RETRY_MILLIS = 200;

  private record Addressed(RaftEndpoint to, RaftMessage message) {}

  private final Endpoint self;
  private final InetSocketAddress own;
  private final Map<RaftEndpoint, BlockingQueue<Addressed>> waiting = new HashMap<>();

  /** Starts to connect to the other members. */
  Peers(Endpoint self, Map<RaftEndpoint, InetSocketAddress> members) {
    this.self = self;
    own = members.get(Endpoint.firstAt(self));
    members.forEach((member, address) -> {
      if (!member.equals(Endpoint.firstAt(self))) {
        BlockingQueue<Addressed> messages = new LinkedBlockingQueue<>(MOST_WAITING);
        waiting.put(member, messages);
        start("to " + member.getId(), () -> sendAll(address, messages));
      }
    });
  }

  private static void start(String name, Runnable body) {
    Thread thread = new Thread(body, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Messages may be lost, so those that find no place are. */
  @Override
  @SuppressWarnings("ReturnValueIgnored")
  public void send(RaftEndpoint target, RaftMessage message) {
    BlockingQueue<Addressed> messages = waiting.get(Endpoint.firstAt(target));
    if (messages != null) { // Else it is for an earlier member on this node.
      messages.offer(new Addressed(target, message));
    }
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }

  private static void sendAll(InetSocketAddress address, BlockingQueue<Addressed> messages) {
    while (true) {
      try (Socket socket = new Socket()) {
        socket.connect(address, CONNECT_MILLIS);
        socket.setTcpNoDelay(true);
        DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        while (true) {
          Addressed next = messages.take();
          if (!next.to.equals(Endpoint.firstAt(next.to))) {
            Encoding.write(next.to, out);
          }
          Encoding.write(next.message, out);
          out.flush();
        }
      } catch (IOException e) {
        messages.clear();
      } catch (InterruptedException e) {
        return;
      }
      try {
        Thread.sleep(RETRY_MILLIS);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** Accepts connections of other members, and passes their messages on. */
  void listen(Consumer<RaftMessage> node) throws IOException {
    ServerSocket server = new ServerSocket();
    server.setReuseAddress(true);
    server.bind(own);
    start(
        "peers",
        () -> {
          while (true) {
            try {
              Socket socket = server.accept();
              start("from " + socket.getRemoteSocketAddress(), () -> receive(socket, node));
            } catch (IOException e) {
              return;
            }
          }
        });
  }

  /** A message is for the first member on this node, unless another one is named before it. */
  private void receive(Socket socket, Consumer<RaftMessage> node) {
    try (socket;
        DataInputStream in =
            new DataInputStream(new BufferedInputStream(socket.getInputStream()))) {
      while (true) {
        Object first = Encoding.read(in);
        Addressed next =
            first instanceof Endpoint to
                ? new Addressed(to, (RaftMessage) Encoding.read(in))
                : new Addressed(Endpoint.firstAt(self), (RaftMessage) first);
        if (next.to.equals(self)) {
          node.accept(next.message);
        }
      }
    } catch (IOException e) {
      // The peer is gone; it will connect again.
    }
  }
}
