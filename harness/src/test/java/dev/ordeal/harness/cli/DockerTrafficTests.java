package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.PLANTED;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static dev.ordeal.harness.cli.PlantedFront.command;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.UserImpact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Injects faults into the planted front and its store while their requests are sent again. */
@Tag("recovery")
@Tag("nightly")
class DockerTrafficTests {
  @TempDir private Path folder;
  private PlantedFront stack;
  private String others = "";

  @BeforeEach
  void find_the_engine_and_a_port() throws IOException {
    stack = new PlantedFront(folder);
  }

  private Result search(String front, String service, String nemesis, int cells)
      throws IOException {
    return stack.explore(
        front,
        others,
        Stream.of(
            "--threads=1",
            "--services=" + service,
            "--nemesis=" + nemesis,
            "--seeds=" + cells,
            "--set=recovery-limit=20s"));
  }

  @Test
  void a_stop_that_drops_a_request_of_200_ms_is_a_warning() throws IOException {
    Result result = search(command("slow"), "front", "action:restart", 1);

    assertThat(result.out())
        .contains("WARNING  requests are dropped when front is restarted", "got no answer");
    assertThat(stack.cell("front", "restart").text()).contains("dropped");
    assertThat(stack.page().resolve("index.html"))
        .content(ISO_8859_1)
        .contains("front gets its stop signal", "<rect class=\"failed\"");
    assertEnds(
        stack.run("recheck", stack.scenarioIn("warnings").toString(), "--runs=1"),
        1,
        "still fails");
  }

  @Test
  void a_stop_that_drains_drops_nothing() throws IOException {
    Result result = search(command("drains"), "front", "action:restart", 1);

    assertThat(result.out()).doesNotContain("dropped");
    assertThat(stack.page().resolve("index.html"))
        .content(ISO_8859_1)
        .contains("Ordeal repeats 2 requests");
    assertThat(stack.cell("front", "restart").state()).isEqualTo(RecoveryCell.State.RECOVERED);
  }

  @Test
  void errors_while_a_dependency_is_away_are_counted_and_are_no_finding() throws IOException {
    assertEnds(search(command("correct"), "store", "pause", 1), 0, "nothing found");

    UserImpact impact = stack.cell("store", "pause").impacts().get(0);
    assertThat(impact.failingMillis()).isPositive();
    assertThat(impact.marks())
        .extracting(UserImpact.Mark::words)
        .containsExactly("store is paused", "store is brought back");
    stack.assertStoresNoRequest();
  }

  @Test
  void data_on_no_volume_is_missed_by_an_earlier_read() throws IOException {
    others = "store: {command: [perl, /store.pl, correct, /srv, '8080']}";

    assertThat(search(command("correct"), "store", "action:restart", 2).out())
        .containsOnlyOnce("FAILED")
        .contains(
            "earlier data is gone after store gets a new container",
            "GET /notes/* got status 200 before the fault, and gets 404 now",
            "/srv");
  }

  @Test
  void data_that_expires_by_itself_is_no_finding() throws IOException {
    others =
        "store: {command: [sh, -c, 'while sleep 1; do find /data -type f -mmin +0.5 -delete; done & exec perl /store.pl correct /data 8080']}";

    Result result = search(command("correct"), "store", "action:restart", 1);

    assertThat(stack.cell("store", "restart").state()).isEqualTo(RecoveryCell.State.RECOVERED);
    assertThat(result.out()).doesNotContain("WARNING", "FAILED");
  }

  @Test
  void a_pool_that_leaks_under_traffic_fails_and_its_health_check_is_named() throws IOException {
    String front = command("leaks") + ", healthcheck: {test: [CMD, 'true'], interval: 5s}";

    assertEnds(
        search(front, "store", "pause", 1),
        1,
        "FAILED  front does not recover after store is paused",
        "front stayed broken while its health check said healthy");
    assertThat(folder.resolve("runs/explore/latest/report.html"))
        .content(ISO_8859_1)
        .contains("Ordeal restarts front")
        .doesNotContain("Latency of successful operations");
  }

  @Test
  void writes_that_the_stack_does_not_tolerate_are_left_out_and_not_blamed() throws IOException {
    assertEnds(
        search(command("limits"), "store", "kill", 1),
        2,
        "the tests were unreliable while Ordeal repeated their requests",
        "not every service has had the main faults");
    assertThat(stack.cell("store", "kill").state()).isEqualTo(RecoveryCell.State.RECOVERED);
  }

  @Test
  void writes_that_the_stack_stops_to_tolerate_after_a_fault_are_not_blamed() throws IOException {
    others = "store: {command: [perl, /store.pl, correct, /srv, '8080']}";

    assertThat(search(command("wary"), "store", "action:restart", 3).out())
        .contains(
            "The tests failed while Ordeal was repeating their requests", "earlier data is gone")
        .doesNotContain("does not recover");
  }

  @Test
  void tests_without_http_run_during_the_fault() throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("test.sh"),
            Files.readString(PLANTED.resolve("call-test.sh"))
                .replace("ask PUT", "ask put")
                .replace("ask GET", "")
                .replace("[ \"$status\" = 200 ]", "[ \"$status\" != 502 ]"));
    stack.useScript(script);

    Result result = search(command("correct"), "store", "kill", 1);

    assertThat(result.out())
        .contains(
            "the tests themselves run during each fault, since they send no request in plain HTTP");
    assertThat(stack.cell("store", "kill").state()).isEqualTo(RecoveryCell.State.RECOVERED);
    assertThat(stack.cell("store", "kill").impacts())
        .extracting(UserImpact::source)
        .containsExactly(UserImpact.Source.TEST_RUNS);
  }
}
