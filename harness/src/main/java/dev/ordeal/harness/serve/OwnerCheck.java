package dev.ordeal.harness.serve;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the other users of this machine out of the store. Linux lists the user of each connection,
 * so the owner's browser and scripts need no login.
 */
final class OwnerCheck {
  private static final int FORBIDDEN = 403;
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
  private static final String ESTABLISHED = "01";

  /** The kernel can skip a row while other connections open and close. */
  private static final int READINGS = 5;

  /**
   * Prometheus runs as a user of its own. These show only the nodes and faults of running trials.
   */
  private static final Set<String> OPEN = Set.of("/metrics", "/metrics/nodes");

  private OwnerCheck() {}

  /** Returns the error response for a refused request, or nothing if the request is allowed. */
  static Optional<Response> refusal(HttpExchange exchange) throws IOException {
    if (!Files.exists(TABLES.getFirst()) || OPEN.contains(exchange.getRequestURI().getRawPath())) {
      return Optional.empty();
    }
    List<String> allowed =
        List.of("0", Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString());
    return userOf(exchange).filter(allowed::contains).isPresent()
        ? Optional.empty()
        : Optional.of(
            Response.text(FORBIDDEN, "This server only answers the user who has started it."));
  }

  private static Optional<String> userOf(HttpExchange exchange) throws IOException {
    String client = written(exchange.getRemoteAddress());
    String server = written(exchange.getLocalAddress());
    Optional<String> user = Optional.empty();
    for (int i = 0; i < READINGS && user.isEmpty(); i++) {
      for (Path table : TABLES.stream().filter(Files::exists).toList()) {
        try (Stream<String> rows = Files.lines(table)) {
          Optional<String> found =
              rows.filter(row -> row.contains(client))
                  .map(row -> row.strip().split(" +", -1))
                  .filter(row ->
                      row[1].endsWith(client)
                          && row[2].endsWith(server)
                          && row[3].equals(ESTABLISHED))
                  .map(row -> row[7])
                  .findFirst();
          user = user.or(() -> found);
        }
      }
    }
    return user;
  }

  /** Returns an IPv4 address and its port as both tables end them. */
  private static String written(InetSocketAddress address) {
    int host =
        ByteBuffer.wrap(address.getAddress().getAddress()).order(ByteOrder.nativeOrder()).getInt();
    return "%08X:%04X".formatted(host, address.getPort());
  }
}
