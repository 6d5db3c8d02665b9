package dev.ordeal.harness.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps the other users of this machine out of the store. A request needs the token of the printed
 * address, or the cookie that a browser gets for it.
 */
final class TokenCheck {
  private static final int FORBIDDEN = 403;

  /**
   * Prometheus reads these from a fixed file. They show only the nodes and faults of running
   * trials.
   */
  private static final Set<String> OPEN = Set.of("/metrics", "/metrics/nodes");

  private final String query;
  private final String cookie;

  TokenCheck(int port) {
    String token = UUID.randomUUID().toString();
    query = "token=" + token;
    // A browser does not keep the cookies of two ports apart.
    cookie = "ordeal-" + port + "=" + token;
  }

  String query() {
    return query;
  }

  /** Returns the error response for a refused request, or nothing if the request is allowed. */
  Optional<Response> refusal(HttpExchange exchange) {
    if (has(Stream.ofNullable(exchange.getRequestURI().getRawQuery()), "&", query)) {
      exchange.getResponseHeaders().set("Set-Cookie", cookie + "; Path=/; HttpOnly; SameSite=Lax");
      return Optional.empty();
    }
    List<String> cookies = exchange.getRequestHeaders().getOrDefault("Cookie", List.of());
    return has(cookies.stream(), "; *", cookie)
            || OPEN.contains(exchange.getRequestURI().getRawPath())
        ? Optional.empty()
        : Optional.of(
            Response.text(
                FORBIDDEN, "Open the address that 'ordeal serve' has printed, with its token."));
  }

  private static boolean has(Stream<String> lists, String separator, String wanted) {
    return lists
        .flatMap(list -> Stream.of(list.split(separator, -1)))
        .anyMatch(each -> MessageDigest.isEqual(each.getBytes(UTF_8), wanted.getBytes(UTF_8)));
  }
}
