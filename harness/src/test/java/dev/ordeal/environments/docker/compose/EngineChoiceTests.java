package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.github.dockerjava.api.model.AuthConfig;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.ForkedDockerHarness;
import dev.ordeal.environments.docker.cluster.ImageFinder;
import dev.ordeal.harness.Await;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Compose and Ordeal ask the same one of two mock engines, however the user names it. */
@Tag("docker")
class EngineChoiceTests {
  @AutoClose private final MockEngine chosen = new MockEngine();
  @AutoClose private final MockEngine other = new MockEngine();
  private final Map<String, String> variables = new HashMap<>();
  @TempDir private Path home;

  EngineChoiceTests() throws IOException {}

  @BeforeEach
  void begin_without_settings() throws Exception {
    Needs.tool(Prerequisite.COMPOSE, EnvironmentException.class, ComposeFiles::program);
    List.of("DOCKER_HOST", "DOCKER_CONTEXT", "DOCKER_TLS_VERIFY", "DOCKER_CERT_PATH")
        .forEach(name -> variables.put(name, ""));
    variables.put("DOCKER_CONFIG", home.resolve("docker").toString());
    variables.put("JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -Duser.home=" + home);
    Files.writeString(home.resolve("compose.yml"), "services: {store: {image: store}}");
  }

  @Test
  void compose_follows_the_engine_of_testcontainers_properties() throws Exception {
    useContext(other.address());
    Files.writeString(home.resolve(".testcontainers.properties"), "tc.host=" + chosen.address());

    assertOnlyTheChosenEngineIsAsked();
  }

  @Test
  @Tag("nightly")
  void ordeal_follows_the_context() throws Exception {
    useContext(chosen.address());

    assertOnlyTheChosenEngineIsAsked();
    assertThat(home.resolve(".testcontainers.properties")).doesNotExist();
  }

  @Test
  @Tag("nightly")
  void the_variable_of_the_context_comes_before_all_files() throws Exception {
    useContext(other.address());
    docker("context", "create", "chosen", "--docker", "host=" + chosen.address());
    Files.writeString(home.resolve(".testcontainers.properties"), "tc.host=" + other.address());
    Files.writeString(home.resolve(".env"), "DOCKER_HOST=" + other.address());
    variables.put("DOCKER_CONTEXT", "chosen");

    assertOnlyTheChosenEngineIsAsked();
  }

  @Test
  @Tag("nightly")
  void the_variable_of_the_host_comes_first() throws Exception {
    useContext(other.address());
    variables.put("DOCKER_CONTEXT", "current");
    variables.put("DOCKER_HOST", chosen.address());

    assertOnlyTheChosenEngineIsAsked();
  }

  @Test
  void a_context_of_another_machine_is_refused() throws Exception {
    String address = other.address().replace("tcp", "ssh");
    useContext(address);

    assertThat(output(ForkedDockerHarness.start(variables)))
        .contains("Docker's context 'current', " + address + ", is not a socket of this machine");
    assertThat(other.requests).isEmpty();
  }

  @Test
  @Tag("nightly")
  void no_engine_takes_the_place_of_a_context_that_is_stopped_or_missing() throws Exception {
    String address = "unix://" + home.resolve("stopped.sock");
    useContext(address);
    assertThat(output(ForkedDockerHarness.start(variables)))
        .contains("no container engine is running (tried Docker's context 'current', " + address);

    variables.put("DOCKER_CONTEXT", "gone");
    assertThat(output(ForkedDockerHarness.start(variables)))
        .contains("Docker's context 'gone' does not exist");
  }

  @Test
  void a_pull_has_the_credentials_for_docker_hub_and_asks_only_the_chosen_engine()
      throws Exception {
    docker("context", "create", "chosen", "--docker", "host=" + chosen.address());
    variables.put("DOCKER_CONTEXT", "chosen");
    Files.writeString(home.resolve(".testcontainers.properties"), "tc.host=" + other.address());
    Files.writeString(
        home.resolve("docker/config.json"),
        """
        {"auths": {"%s": {"auth": "%s"}}}
        """
            .formatted(
                AuthConfig.DEFAULT_SERVER_ADDRESS,
                Base64.getEncoder().encodeToString("me:made-up".getBytes(UTF_8))));

    String said = output(ForkedDockerHarness.start(Puller.class, variables, home.toString()));

    assertThat(chosen.pulls)
        .as(said)
        .singleElement(STRING)
        .contains("fromImage=absent:latest", "made-up");
    assertThat(other.requests).as(said).isEmpty();
  }

  @Test
  void a_pull_needs_no_credentials() throws Exception {
    useContext(chosen.address());

    String said = output(ForkedDockerHarness.start(Puller.class, variables, home.toString()));

    assertThat(chosen.pulls).as(said).singleElement(STRING).contains("fromImage=absent:latest");
  }

  private void assertOnlyTheChosenEngineIsAsked() throws Exception {
    String said =
        output(
            ForkedDockerHarness.start(
                Starter.class, variables, home.resolve("compose.yml").toString()));

    assertThat(other.requests).as(said).isEmpty();
    // Only Compose creates the network, and only Ordeal's clean-up lists the images.
    assertThat(chosen.requests).as(said).contains("POST /networks/create", "GET /images/json");
  }

  private void useContext(String address) throws Exception {
    docker("context", "create", "current", "--docker", "host=" + address);
    docker("context", "use", "current");
  }

  private void docker(String... arguments) throws Exception {
    ProcessBuilder docker = new ProcessBuilder("docker").redirectErrorStream(true);
    docker.command().addAll(List.of(arguments));
    docker.environment().putAll(variables);
    Process process = Needs.tool(Prerequisite.DOCKER, IOException.class, docker::start);
    String said = output(process);
    assertThat(process.exitValue()).as(said).isZero();
  }

  private static String output(Process process) throws Exception {
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    Await.exitCode(process);
    return said;
  }

  /** Starts the Compose file of its argument, until the engine refuses. */
  static final class Starter {
    public static void main(String[] file) throws Exception {
      new DockerEnvironment()
          .with(Map.of(DockerEnvironment.COMPOSE, file[0]))
          .launch(
              new BeaconTarget(),
              new ClusterPlan("choice", List.of("n1"), 0, "register", Set.of()));
    }
  }

  /** Needs an image that the engine lacks. */
  static final class Puller {
    public static void main(String[] folder) throws Exception {
      ImageFinder.in(Path.of(folder[0]), (step, detail) -> {}).get("absent");
    }
  }

  /** An empty engine that records the requests, and refuses to create anything. */
  private static final class MockEngine implements AutoCloseable {
    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** The query and the credentials of each pull. */
    private final List<String> pulls = new CopyOnWriteArrayList<>();

    private final HttpServer server;

    MockEngine() throws IOException {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext("/", this::answer);
      server.start();
    }

    String address() {
      return "tcp://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
      String method = exchange.getRequestMethod();
      String path = exchange.getRequestURI().getPath().replaceFirst("^/v[\\d.]+/", "/");
      requests.add(method + " " + path);
      exchange.getRequestBody().readAllBytes();
      if (path.equals("/images/create")) {
        String credentials =
            Objects.toString(exchange.getRequestHeaders().getFirst("X-Registry-Auth"), "");
        pulls.add(
            exchange.getRequestURI().getQuery()
                + new String(Base64.getUrlDecoder().decode(credentials), UTF_8));
      }
      boolean isMissing = path.startsWith("/networks/") || path.startsWith("/images/absent");
      int status = method.equals("POST") ? 500 : isMissing ? 404 : 200;
      String body =
          switch (path) {
            case "/containers/json", "/images/json", "/networks" -> "[]";
            default ->
                """
                {"Id": "sha256:1", "Config": {}, "Volumes": [], "OSType": "linux",
                 "ApiVersion": "1.44", "Version": "25.0.0", "message": "a mock"}\
                """;
          };
      exchange.getResponseHeaders().add("Api-Version", "1.44");
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, method.equals("HEAD") ? -1 : 0);
      try (exchange) {
        if (!method.equals("HEAD")) {
          exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
      }
    }

    @Override
    public void close() {
      server.stop(0);
    }
  }
}
