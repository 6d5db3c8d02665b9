package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.ForkedDockerHarness;
import dev.ordeal.harness.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** What users read if there is no engine, or it does not answer; needs no engine. */
class DockerEngineTests {

  @Test
  void says_in_one_line_that_no_engine_is_running() throws Exception {
    assertThat(check("unix:///no/such/docker.sock"))
        .isEqualTo(
            "no container engine is running (tried DOCKER_HOST=unix:///no/such/docker.sock):"
                + " start Docker (systemctl start docker), or use --on local\n");
  }

  @Test
  void tells_an_engine_that_hangs_from_one_that_is_not_running() {
    Future<Engine> search =
        new CompletableFuture<>() {
          @Override
          public Engine get(long timeout, TimeUnit unit) throws TimeoutException {
            throw new TimeoutException();
          }
        };

    assertThatThrownBy(
            () -> DockerEngine.await(search, Duration.ofSeconds(30), named("tcp://127.0.0.1:1")))
        .isInstanceOf(EnvironmentException.class)
        .hasMessage(
            "the container engine did not answer within 30 s (tried DOCKER_HOST=tcp://127.0.0.1:1):"
                + " restart Docker (systemctl restart docker), or use --on local");
  }

  @Test
  void says_that_the_user_has_no_access_to_the_socket() {
    String forbidden = "unix:///run/some/docker.sock";

    assertThat(DockerEngine.notRunning(named(forbidden), Path.of("/run/some/docker.sock")::equals))
        .isEqualTo(
            "no access to the container engine (permission denied: /run/some/docker.sock):"
                + " add your user to the socket's group (usually docker), or use --on local");
    assertThat(DockerEngine.notRunning(Optional.empty(), Path.of("/var/run/docker.sock")::equals))
        .contains("permission denied: /var/run/docker.sock");
    assertThat(DockerEngine.notRunning(named("tcp://127.0.0.1:1"), socket -> true))
        .startsWith("no container engine is running (tried DOCKER_HOST=tcp://127.0.0.1:1)");
  }

  @Test
  void says_how_to_name_an_engine_that_is_not_searched_for() {
    assertThat(DockerEngine.notRunning(Optional.empty(), socket -> false))
        .contains("Podman", "set DOCKER_HOST");
  }

  private static Optional<DockerEngine.Choice> named(String host) {
    return Optional.of(DockerEngine.Choice.ofHost(host));
  }

  private static String check(String host) throws Exception {
    Process harness = ForkedDockerHarness.start(Map.of("DOCKER_HOST", host));
    String said = new String(harness.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Await.exitCode(harness);
    return said;
  }
}
