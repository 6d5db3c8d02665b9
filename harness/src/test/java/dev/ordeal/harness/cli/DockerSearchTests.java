package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.environment.docker.TestEngine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches {@code samples/recovery} on Docker. {@code .ci/ways-in} has the way from a failure to
 * its recheck.
 */
@Tag("recovery")
class DockerSearchTests {
  private static final String BUGGY = "../samples/recovery/compose.yml";
  private static final String FIXED = BUGGY + ",../samples/recovery/fixed.yml";

  @TempDir private Path folder;

  @BeforeAll
  static void find_the_engine() {
    TestEngine.engine();
  }

  private String with(String files, String yaml) throws IOException {
    return files + "," + Files.writeString(folder.resolve("more.yml"), yaml);
  }

  private Result explore(String files, String... more) {
    return Result.of(
        Stream.concat(
                Stream.of(
                    "explore",
                    "--on=docker",
                    "--compose=" + files,
                    "--store=" + folder,
                    "--set=setup-limit=2s",
                    "--set=recovery-limit=1s"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private static void assertEnds(Result result, int exitCode, String... words) {
    assertThat(result.out() + result.err()).contains(words);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }

  @Test
  void a_port_in_use_is_refused_before_the_tests_run() throws IOException {
    try (ServerSocket users = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      Result result =
          explore(
              with(FIXED, "services: {web: {ports: ['%s:8000']}}".formatted(users.getLocalPort())),
              "--",
              "touch",
              folder + "/ran");

      assertEnds(result, 254, "of service web is in use");
      assertThat(folder.resolve("ran")).doesNotExist();
    }
  }

  @Test
  void a_running_container_of_the_same_name_is_refused() throws Exception {
    String name = "users-" + ProcessHandle.current().pid();
    new ProcessBuilder(
            "docker", "run", "-d", "--rm", "--name", name, "debian:bookworm-slim", "sleep", "99")
        .start()
        .waitFor();
    try {
      assertEnds(
          explore(
              with(FIXED, "services: {web: {container_name: %s}}".formatted(name)), "--", "true"),
          254,
          name + " is running");
    } finally {
      new ProcessBuilder("docker", "kill", name).start().waitFor();
    }
  }

  @Test
  void compose_reaches_the_copy_and_the_output_of_failing_tests_is_kept() throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    String files =
        with(FIXED, "services: {web: {ports: ['8000'], volumes: ['%s:/data']}}".formatted(data));
    String tests =
        """
  env -i "PATH=$PATH" docker -l error compose -p mine -f %s run --rm -T web touch /data/by-run
  docker-compose exec -T web ls /data
  docker compose ps
  docker compose run --rm -T tests
  echo Error: the cause; seq 2000; false"""
            .formatted(files.replace(",", " -f "));

    Result result =
        explore(
            files,
            "--set=setup=docker compose exec -T web touch /data/by-setup",
            "--",
            "sh",
            "-c",
            tests);

    assertEnds(result, 2, "The tests fail without any fault", "  Error: the cause", "tests.log");
    assertThat(Files.readString(folder.resolve("table/latest/tests.log")))
        .contains("by-run", "by-setup", "127.0.0.1:", "visitor", "\n2000");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void tests_that_remove_the_stack_are_told_so() {
    assertEnds(
        explore(FIXED, "--", "docker", "compose", "down", "-v"),
        2,
        "tests call 'docker compose down'");
  }

  @Test
  void a_run_that_hangs_is_ended_with_its_orphans() throws IOException {
    Result result =
        explore(
            FIXED,
            "--set=command-limit=2s",
            "--",
            "sh",
            "-c",
            "(setsid sleep 987 & echo $! >>%s/pids); echo stuck; sleep 987".formatted(folder));

    assertEnds(result, 2, "did not end within 2s: stuck");
    assertThat(Files.readAllLines(folder.resolve("pids")))
        .isNotEmpty()
        .allMatch(
            pid ->
                ProcessHandle.of(Long.parseLong(pid))
                    .flatMap(each -> each.info().command())
                    .isEmpty());
  }

  @Test
  void a_service_that_does_not_start_is_named_with_its_log() throws IOException {
    assertEnds(
        explore(with(FIXED, "services: {counter: {restart: 'no', command: 'ls /no-config'}}")),
        2,
        "counter stays down",
        "/no-config");
  }

  @Test
  void a_scenario_runs_nothing_on_the_host_or_on_docker_by_itself() throws IOException {
    String file =
        Files.writeString(
                folder.resolve("a.scenario"),
                """
  target test-commands compose="%s" services="web" tests="tests" setup="touch %s/ran" on-docker=true
  nodes 1
  kill web
  """
                    .formatted(BUGGY, folder))
            .toString();

    assertEnds(Result.of("replay", file), 254, "add --on docker");
    assertEnds(Result.of("recheck", file, "--on=docker"), 254, "add --set setup=COMMAND");
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  @Test
  void a_job_that_fails_is_named_although_no_service_awaits_it() throws IOException {
    assertEnds(
        explore(
            with(
                FIXED,
                "services: {migrate: {image: 'debian:bookworm-slim', command: ls /no-schema}}")),
        2,
        "migrate has failed",
        "/no-schema");
  }

  @Test
  void the_container_of_a_run_that_hangs_is_removed() {
    Result result =
        explore(
            FIXED,
            "--set=command-limit=15s",
            "--",
            "sh",
            "-c",
            "echo others: $(docker ps -qf label=com.docker.compose.oneoff=True -f name=$COMPOSE_PROJECT_NAME | wc -l); docker compose run -T web sleep 987 2>/dev/null");

    assertEnds(result, 2, "did not end within 15s: others: 0");
  }

  @Test
  void faults_of_disks_need_the_simulator() {
    assertEnds(explore(FIXED, "--nemesis=power"), 254, "need the simulator");
  }

  @Test
  @Tag("nightly")
  void a_job_is_noticed_and_tests_that_cannot_fail_are_no_pass() throws IOException {
    Result result =
        explore(
            with(FIXED, "services: {counter: {restart: 'no', command: 'sleep 9'}}"),
            "--nemesis=action:restart",
            "--seeds=1",
            "--",
            "true");

    assertEnds(result, 2, "--set jobs=counter", "unable to fail");
  }

  @Test
  @Tag("nightly")
  void a_cut_takes_effect_across_several_networks() throws IOException {
    String files =
        with(
            FIXED,
            """
  services:
    counter: {networks: [back], scale: 2}
    web: {networks: [front, back]}
    front: {image: 'debian:bookworm-slim', command: sleep 999, networks: [front]}
    tests: {networks: [front]}
  networks: {front: {}, back: {}}
  """);

    Result result = explore(files, "--nemesis=partition", "--shard=1/6");

    assertEnds(result, 0, "counter, cut: ");
    assertThat(Files.readString(folder.resolve("table/latest/history.jsonl")))
        .contains("deaf to", "no answer from the counter")
        .doesNotContain("not confirmed");
  }

  @Test
  @Tag("nightly")
  void a_failure_that_needs_an_earlier_fault_has_it_in_its_scenario() throws IOException {
    String files =
        with(
            FIXED,
            "services: {web: {command: [sh, -c, 'echo >>/starts; [ $$(wc -l </starts) != 3 ] && exec perl /app/web.pl'], restart: 'no'}}");

    Result result = explore(files, "--services=web", "--stop-after=1");

    assertEnds(result, 1, "web, restart: NEVER");
    assertThat(Files.readString(folder.resolve("explore/latest/shrunk.scenario")))
        .contains("kill web", "await tests\nrestart web");
  }

  @Test
  @Tag("nightly")
  void a_scenario_of_the_simulator_is_known_on_docker_too() throws IOException {
    Path known = Files.createDirectory(folder.resolve("known"));
    Files.writeString(
        known.resolve("a.scenario"),
        """
  target test-commands compose="%s" services="counter,web" client-services="counter,web" tests="tests"
  nodes 2
  expect wrong-history: no recovery without a restart of web
  kill counter
  """
            .formatted(BUGGY));

    assertEnds(
        explore(BUGGY, "--shard=1/8", "--json", "--known=" + known),
        0,
        "NEVER",
        "\"state\":\"known\"");
  }
}
