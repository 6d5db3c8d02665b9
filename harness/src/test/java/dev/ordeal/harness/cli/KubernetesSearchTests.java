package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedChart.shell;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants one mistake at a time in a chart, and injects the fault that shows it. */
@Tag("kubernetes")
@Tag("nightly")
class KubernetesSearchTests {
  @TempDir private Path folder;
  private PlantedChart chart;

  @BeforeEach
  void find_the_cluster() throws IOException {
    chart = new PlantedChart(folder);
  }

  /** Returns the output with its wrapped lines joined. */
  private String search(String values, String service, String nemesis) throws IOException {
    Result result = chart.explore(values, "--services=" + service, "--nemesis=" + nemesis);
    assertThat(result.exitCode()).as("%s", result).isZero();
    return result.out().replaceAll("\\s+", " ");
  }

  @Test
  void a_sound_chart_has_no_finding_and_no_secret_is_stored() throws IOException {
    chart.useTests("--", "sh", "-c", "kubectl get configmap code && " + chart.smokeTest());

    assertThat(search("", "front", "kill-container,evict,roll-out"))
        .contains(
            "nothing found",
            "closed the way out of the stack by a NetworkPolicy",
            "Ordeal repeats 2 requests of the tests (1 write)");
    assertThat(chart.cell("front", "kill").state()).isEqualTo(RecoveryCell.State.RECOVERED);
    assertThat(shell("grep -rh 'the key is' " + folder)).contains("the key is [masked]");
    assertThat(shell("grep -rlE 'value-of-the-key|header-value' " + folder)).isEmpty();
  }

  @Test
  void a_missing_readiness_probe_drops_requests_in_a_rolling_update() throws IOException {
    assertThat(search("readiness: false", "front", "roll-out"))
        .contains(
            "WARNING requests are dropped when front gets a rolling update",
            "Started container front",
            "containers[front].readinessProbe is missing");

    try (Stream<Path> files = Files.list(chart.page().resolve("warnings"))) {
      assertEnds(
          chart.run("recheck", files.findFirst().orElseThrow().toString(), "--runs=1"),
          1,
          "still fails");
    }
  }

  @Test
  void a_liveness_probe_that_asks_the_store_restarts_the_front_and_is_no_crash()
      throws IOException {
    assertThat(search("livenessAsksStore: true", "store", "scale-down"))
        .containsOnlyOnce("WARNING")
        .contains(
            "front is restarted by its liveness probe when store has no pods",
            "Liveness probe failed",
            "containers[front].livenessProbe");
  }

  @Test
  void data_in_an_empty_dir_goes_with_an_evicted_pod_but_outlasts_a_kill() throws IOException {
    assertEnds(
        chart.explore("claim: false", "--services=store", "--nemesis=kill-container,evict"),
        1,
        "earlier data is gone after a pod of store is evicted",
        "volumes[data].emptyDir goes with its pod");
    assertThat(chart.cell("store", "kill").text()).matches("\\d+ s");
  }

  @Test
  void a_budget_that_allows_no_eviction_is_a_warning() throws IOException {
    assertThat(search("minAvailable: 2", "front", "evict"))
        .contains(
            "no pod of front can be evicted",
            "disruption budget",
            "spec.minAvailable is 2, and front has 2 replicas");
  }

  @Test
  void a_nightly_file_names_the_manifests_and_the_context() throws IOException {
    Path night =
        Files.writeString(
            folder.resolve("night.yml"),
            """
            name: chart
            budget: 10m
            searches:
              - kubernetes: %s
                context: %s
                port: "%s:front:80"
                services: store
                nemesis: evict
                command: %s
                set: {values: %s, strict: true, recovery-limit: 10s}
            """
                .formatted(
                    PlantedChart.CHART,
                    PlantedChart.CONTEXT,
                    chart.port(),
                    chart.smokeTest(),
                    PlantedFront.PLANTED.resolve("chart-planted.yml")));

    assertEnds(
        Result.of("nightly", night.toString(), "--store=" + folder.resolve("runs")),
        1,
        "data is gone");
  }

  @Test
  void a_test_hook_judges_as_a_new_pod_each_time() throws IOException {
    chart.useTests();

    assertThat(search("", "store", "evict"))
        .contains("a new pod of Job smoke judges recovery", "nothing found");
  }

  @Test
  void a_stack_that_stays_broken_fails_and_its_stuck_service_is_named() throws IOException {
    assertEnds(
        chart.explore(
            "variant: leaks",
            "--services=store",
            "--nemesis=scale-down",
            "--set=recovery-limit=1s"),
        1,
        "FAILED  front does not recover after store has no pods for a minute",
        "front log");
  }

  @Test
  void an_image_to_upgrade_to_that_cannot_be_pulled_fails_no_cell() throws IOException {
    assertEnds(
        chart.explore(
            "", "--services=front", "--nemesis=roll-out", "--set=upgrade-to=debian:absent"),
        255,
        "cannot start",
        "debian:absent");
  }

  @Test
  void an_image_without_tools_loses_its_pod_unless_a_container_may_be_added() throws IOException {
    Path image =
        Files.writeString(
            folder.resolve("Dockerfile"),
            "FROM debian:bookworm-slim\nRUN rm /usr/bin/prlimit /usr/bin/sh\n");
    shell(
        "docker build -q -t no-prlimit:1 - <%s && ../.ci/cluster load no-prlimit:1; docker rmi no-prlimit:1"
            .formatted(image));
    String values = "storeImage: no-prlimit:1";

    assertThat(search(values, "store", "kill-container"))
        .contains("nothing found", "It deleted the pod instead");
    assertThat(chart.cell("store", "kill").text()).matches("\\d+ s, deleted \\*");

    chart.useContext(PlantedChart.ADMIN);
    assertThat(search(values, "store", "kill-container"))
        .contains("nothing found")
        .doesNotContain("deleted");
  }

  /**
   * Searches two replicas of a server that has no client but the tests, with these further keys of
   * its pods.
   */
  private Result killIdle(String start, String keys) throws IOException {
    chart.useManifests(
        Files.writeString(
            folder.resolve("idle.yaml"),
            Files.readString(PlantedFront.PLANTED.resolve("idle.yaml"))
                .replace("# START", start)
                .replace("# KEYS", keys)));
    return chart.explore(
        "", "--nemesis=kill-container", "--set=traffic=off", "--set=recovery-limit=5s");
  }

  @Test
  void an_idle_server_is_killed_and_a_sidecar_that_dies_with_it_has_not_crashed()
      throws IOException {
    assertEnds(killIdle("", ""), 0, "nothing found");
    assertThat(chart.cell("front", "kill").text()).matches("\\d+ s");

    assertEnds(killIdle("", "shareProcessNamespace: true"), 0, "nothing found");
    assertThat(chart.cell("front", "kill").text()).matches("\\d+ s");
  }

  @Test
  void a_pod_that_stays_unready_behind_its_service_fails() throws IOException {
    assertEnds(
        killIdle("sleep 1 until mkdir '/state/lock';", "").unwrapped(),
        1,
        "FAILED  front does not recover after a container of front is killed",
        "front has 1 of 2 pods ready (Readiness probe failed");
  }
}
