package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.RelayClient;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.environments.local.link.PortRelay;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * Carries the connections of the tests to the Services of one copy. It sees their requests on the
 * way, and can send them again. Calls between services stay unseen. Thread-safe.
 */
final class ServiceRoutes implements CallTaps, RequestSender {
  private final RelayClient relay;
  private final Map<ServicePort, ServerSocket> entrances = new HashMap<>();

  /** The cluster IP of each Service that has one. A look-up by name would hold up the relay. */
  private final Map<String, String> addresses = new HashMap<>();

  private volatile Listener listener = (call, caller, beginning) -> Decision.PASS;
  private volatile boolean isAttached;

  ServiceRoutes(Kubectl kubectl, RelayClient relay, List<ServicePort> ports) throws IOException {
    this.relay = relay;
    for (JsonNode service : kubectl.list(kubectl.path("services"))) {
      Optional.of(service.at("/spec/clusterIP").asString("None"))
          .filter(address -> !address.equals("None"))
          .ifPresent(address -> addresses.put(service.at("/metadata/name").asString(""), address));
    }
    for (ServicePort port : ports) {
      ServerSocket entrance = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
      entrances.put(port, entrance);
      Tool.THREADS.execute(() -> accept(entrance, port));
    }
  }

  /** Returns where the ports that the user has named must lead, for this copy. */
  Map<PortRelay.Port, PortRelay.Route> routes() {
    Map<PortRelay.Port, PortRelay.Route> routes = new HashMap<>();
    entrances.forEach((port, entrance) ->
        routes.put(
            new PortRelay.Port(port.local(), /* isUdp= */ false),
            new PortRelay.Route(
                (InetSocketAddress) entrance.getLocalSocketAddress(), /* isCut= */ false, 0)));
    return routes;
  }

  private void accept(ServerSocket entrance, ServicePort port) {
    try {
      while (true) {
        Tool.THREADS.execute(new TestConnection(entrance.accept(), port));
      }
    } catch (IOException closedWithItsCopy) {
      // No further connection can come.
    }
  }

  private HostPort server(String service, int port) {
    return new HostPort(addresses.getOrDefault(service, service), port);
  }

  private record Call(String service, int port, boolean isFirst, RelayClient.Connection connection)
      implements Handle {
    @Override
    public void detachClient() {
      throw new UnsupportedOperationException("breaking a call needs Docker");
    }

    @Override
    public void end() {
      connection.close();
    }
  }

  private interface Write {
    void run() throws IOException;
  }

  /** One connection of the tests. A request is what they send at first, or after a reply. */
  private final class TestConnection implements Runnable, RelayClient.Listener {
    private final Socket socket;
    private final ServicePort port;
    private volatile Observer observer = Decision.PASS.observer();
    private volatile boolean isAnswered = true;

    /** Completes when all that the server has sent so far is written. Only the relay changes it. */
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    private final CompletableFuture<Void> serverEnded = new CompletableFuture<>();

    TestConnection(Socket socket, ServicePort port) {
      this.socket = socket;
      this.port = port;
    }

    @Override
    public void run() {
      RelayClient.Connection connection = relay.connect(server(port.service(), port.port()), this);
      try (socket) {
        socket.setTcpNoDelay(true);
        byte[] buffer = new byte[1 << 16];
        boolean isFirst = true;
        for (int count; (count = socket.getInputStream().read(buffer)) > 0; isFirst = false) {
          byte[] bytes = Arrays.copyOf(buffer, count);
          if (isAnswered) {
            isAnswered = false;
            Call call = new Call(port.service(), port.port(), isFirst, connection);
            observer =
                (isAttached ? listener.heard(call, Optional.empty(), bytes) : Decision.PASS)
                    .observer();
          }
          observer.sent(bytes);
          connection.send(bytes);
        }
        connection.endOutput();
        // A client may close only its output, and still wait for the answer.
        serverEnded.completeOnTimeout(null, 1, TimeUnit.MINUTES).join();
      } catch (IOException resetByEitherEnd) {
        // Closing both ends passes the reset on.
      }
      connection.close();
    }

    @Override
    public void received(byte[] bytes) {
      isAnswered = true;
      observer.answered(bytes);
      inTurn(() -> socket.getOutputStream().write(bytes));
    }

    @Override
    public void ended(boolean isReset) {
      observer.closed(/* byCaller= */ false);
      inTurn(() -> {
        if (isReset) {
          socket.setSoLinger(true, 0);
          socket.close();
        } else {
          socket.shutdownOutput();
        }
        serverEnded.complete(null);
      });
    }

    /** A client that reads slowly must not hold up the relay's other connections. */
    private void inTurn(Write write) {
      written =
          written.thenRunAsync(
              () -> {
                try {
                  write.run();
                } catch (IOException clientIsGone) {
                  serverEnded.complete(null);
                }
              },
              Tool.THREADS);
    }
  }

  @Override
  public Optional<Sent> send(String service, int port, byte[] request, Observer observer) {
    return Optional.of(relay.send(server(service, port), request, observer));
  }

  @Override
  public void attach() {
    isAttached = true;
  }

  @Override
  public void detach() {
    isAttached = false;
  }

  @Override
  public void listen(Listener next) {
    listener = next;
  }

  /** A request is reported before it is passed on, so there is nothing to wait for. */
  @Override
  public void hearCalls(boolean hears) {}

  @Override
  public void close() {
    for (ServerSocket each : entrances.values()) {
      try {
        each.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
