package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that know only a proxy, which gives each connection to the next node. */
@Timeout(120)
class RoundRobinTests {
  private static final int FIRST_ADDRESS = 110;
  private static final int PORT = 7541;
  private static final int PROXY = 7551;

  @TempDir private Path directory;
  private int requests;

  /** Repeats a request until it is answered. Each time, it takes a new connection. */
  private ApiClient.Reply answer(String method, String path, String body, String... headers) {
    AtomicReference<ApiClient.Reply> reply = new AtomicReference<>();
    Await.until(
        "the request is answered",
        () -> {
          requests++;
          ApiClient client = new ApiClient(Loopback.host(FIRST_ADDRESS), PROXY);
          reply.set(client.send(method, path, body, headers));
          return reply.get().status() == 200;
        });
    return reply.get();
  }

  @Test
  @SuppressWarnings("try")
  void each_request_may_go_to_any_node_and_a_repeated_one_takes_effect_once() throws Exception {
    try (ServerCluster cluster = new ServerCluster(directory, FIRST_ADDRESS, PORT).start();
        TcpProxy proxy =
            new TcpProxy(
                Loopback.address(FIRST_ADDRESS, PROXY),
                Loopback.address(FIRST_ADDRESS, PORT),
                Loopback.address(FIRST_ADDRESS + 1, PORT),
                Loopback.address(FIRST_ADDRESS + 2, PORT))) {
      countsTo(10, 0);

      cluster.stop(1);
      countsTo(20, 10);
      assertThat(requests).isGreaterThanOrEqualTo(60);
    }
  }

  /** Adds 1 to a number until it has this value, repeats each request, and reads the number. */
  private void countsTo(int end, int begin) {
    for (int i = begin + 1; i <= end; i++) {
      String request = Integer.toString(i);
      for (int time = 0; time < 2; time++) {
        answer("POST", "/v1/kv/n/add", "1", "Ordeal-Client", "c", "Ordeal-Request", request);
      }
      assertThat(answer("GET", "/v1/kv/n", "").field("value")).hasToString(request);
    }
  }
}
