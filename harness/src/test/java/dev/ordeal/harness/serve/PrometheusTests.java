package dev.ordeal.harness.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Await;
import dev.ordeal.harness.cli.OrdealJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the real Prometheus with the files of the folder {@code ops}. */
@Tag("commands")
class PrometheusTests {
  private static final Path OPS = Path.of("..", "ops").toAbsolutePath().normalize();
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String SERVE = "127.0.0.1:8080";

  private final HttpClient http = HttpClient.newHttpClient();

  private final List<Process> started = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void end() throws Exception {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  @BeforeEach
  void needPrometheus() {
    boolean installed =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));
    Needs.that(Prerequisite.PROMETHEUS, installed, "no promtool on the PATH");
  }

  @Test
  void each_alert_fires_on_its_own_problem_and_on_nothing_else() throws Exception {
    Path examples = OPS.resolve("alerts.test.yml");
    Process promtool = start("promtool", List.of("promtool", "test", "rules", examples.toString()));

    assertThat(Await.exitCode(promtool)).as(output("promtool")).isZero();
  }

  @Tag("nightly")
  @Test
  void a_trial_answers_every_query_of_the_dashboard_and_its_fault_raises_alerts() throws Exception {
    List<String> queries = new ArrayList<>(dashboardQueries());
    queries.add("ordeal_fault and on (trial, run) up{run!=\"\"}");
    awaitDuringTrial(
        queries, Set.of("LeaderLost", "NodeNotReady"), List.of("--nemesis", "kill:majority@5s+9m"));
  }

  @Tag("nightly")
  @Test
  void a_slow_disk_raises_an_alert() throws Exception {
    Needs.loopDevices();
    awaitDuringTrial(List.of(), Set.of("DiskSlow"), List.of("--nemesis", "disk:slow@5s+9m"));
  }

  /** With the planted bug M16, a replica skips the slots that it has missed. */
  @Tag("nightly")
  @Test
  void diverged_replicas_raise_an_alert() throws Exception {
    awaitDuringTrial(
        List.of(),
        Set.of("ReplicasDiverged"),
        List.of("--set", "plant=M16", "--nemesis", "partition:one", "--interval", "2s"));
  }

  /** Runs a trial until Prometheus has data for these queries, and these alerts have fired. */
  private void awaitDuringTrial(List<String> queries, Set<String> alerts, List<String> options)
      throws Exception {
    Path store = Files.createDirectory(directory.resolve("runs"));
    List<String> unanswered = new ArrayList<>(queries);
    Set<String> expected = new TreeSet<>(alerts);
    int port = freePort();
    try (RunStoreServer serving = RunStoreServer.start(store, 0)) {
      startPrometheus(port, serving.address().getAuthority());
      Process trial = startTrial(store, options);

      Await.until(
          "all queries have data and the alerts fire",
          () -> {
            assertThat(trial.isAlive()).as("the trial runs: %s", output("trial")).isTrue();
            unanswered.removeIf(query -> !ask(port, query).isEmpty());
            ask(port, "ALERTS{alertstate=\"firing\"}")
                .forEach(alert -> expected.remove(alert.at("/metric/alertname").asString("")));
            return unanswered.isEmpty() && expected.isEmpty();
          });

      trial.destroy();
      Await.exitCode(trial);
    }
  }

  /** Starts a trial that lasts until it is ended. */
  private Process startTrial(Path store, List<String> options) throws IOException {
    List<String> command =
        OrdealJvm.command("test", "--on", "local", "--nodes", "3", "--time-limit", "10m");
    command.addAll(List.of("--store", store.toString()));
    command.addAll(options);
    return start("trial", command);
  }

  private Process start(String name, List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(name + ".log").toFile())
            .start();
    started.add(process);
    return process;
  }

  private String output(String name) throws IOException {
    return Files.readString(directory.resolve(name + ".log"));
  }

  private void startPrometheus(int port, String serving) throws IOException {
    Files.copy(OPS.resolve("alerts.yml"), directory.resolve("alerts.yml"));
    String config = Files.readString(OPS.resolve("prometheus.yml"));
    assertThat(config).contains(SERVE).contains("scrape_interval: 1s", "scrape_timeout: 1s");
    Path changed = directory.resolve("prometheus.yml");
    // On a busy machine a node may need longer for its answer.
    Files.writeString(
        changed, config.replace(SERVE, serving).replaceAll("(scrape_\\w+): 1s", "$1: 3s"));
    start(
        "prometheus",
        List.of(
            "prometheus",
            "--config.file=" + changed,
            "--storage.tsdb.path=" + directory.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port));
  }

  /** Returns the queries of all panels and annotations, with values for Grafana's variables. */
  private static List<String> dashboardQueries() throws IOException {
    JsonNode dashboard = JSON.readTree(OPS.resolve("grafana/dashboards/ordeal.json").toFile());
    List<String> queries = dashboard.findValuesAsString("expr");
    assertThat(queries).hasSizeGreaterThan(10).anyMatch(query -> query.contains("ordeal_fault"));
    return queries.stream()
        .map(query -> query.replace("$__rate_interval", "1m").replace("$trial", ".*"))
        .toList();
  }

  /** Returns the series that answer a query now; none while Prometheus is starting. */
  private JsonNode ask(int port, String query) {
    String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
    URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + encoded);
    try {
      HttpResponse<String> answer =
          http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(query + ": " + answer.body()).isIn(200, 503);
      return answer.statusCode() == 200
          ? JSON.readTree(answer.body()).at("/data/result")
          : JSON.createArrayNode();
    } catch (IOException starting) {
      return JSON.createArrayNode();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
