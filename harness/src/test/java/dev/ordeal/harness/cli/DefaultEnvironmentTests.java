package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a fake engine, since the machine's own has the base image, or would ask a registry. */
@Tag("docker")
class DefaultEnvironmentTests {
  @TempDir private Path store;
  private HttpServer engine;

  @BeforeEach
  void startEngineWithoutImages() throws IOException {
    engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    engine.createContext("/", DefaultEnvironmentTests::answer);
    engine.start();
  }

  @AfterEach
  void stopEngine() {
    engine.stop(0);
  }

  private static void answer(HttpExchange call) throws IOException {
    try (call) {
      String path = call.getRequestURI().getPath();
      byte[] body = "{\"message\":\"no \\\"registry\\\"\"}".getBytes(UTF_8);
      call.sendResponseHeaders(
          path.endsWith("/_ping") ? 200 : path.endsWith("/images/create") ? 500 : 404, body.length);
      call.getResponseBody().write(body);
    }
  }

  private Result test(String option) throws Exception {
    return Result.inOwnJvm(
        Map.of(
            "DOCKER_HOST",
            "tcp://127.0.0.1:" + engine.getAddress().getPort(),
            "DOCKER_TLS_VERIFY",
            "0",
            "DOCKER_CONFIG",
            store.toString()),
        "test",
        "--nodes=1",
        "--nemesis=none",
        "--time-limit=3s",
        "--store=" + store,
        option);
  }

  @Test
  void without_the_base_image_the_trial_runs_on_local_processes() throws Exception {
    Result result = test("--seed=1");

    assertThat(result.out())
        .as(result.err())
        .contains(
            "on local: cannot pull image debian:bookworm-slim: no \"registry\"", "node on local");
    assertThat(result.exitCode()).as(result.out()).isZero();
  }

  @Test
  @Tag("nightly")
  void a_user_who_asks_for_docker_gets_no_other_environment() throws Exception {
    Result result = test("--on=docker");

    assertThat(result.out()).doesNotContain("on local");
    assertThat(result.exitCode()).isNotZero();
  }
}
