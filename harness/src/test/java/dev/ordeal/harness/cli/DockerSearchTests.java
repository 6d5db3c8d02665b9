package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches {@code support/counter} on Docker, with one copy. {@code .ci/ways-in} has the way from a
 * failure to its recheck.
 */
@Tag("recovery")
class DockerSearchTests {
  private static final String BUGGY = "../support/counter/compose.yml";
  private static final String FIXED = BUGGY + ",../support/counter/fixed.yml";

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
                        "--threads=1",
                        "--set=setup-limit=2s",
                        "--set=recovery-limit=1s"),
                    Stream.of(more))
                .toArray(String[]::new))
        .unwrapped();
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0)) {
      return free.getLocalPort();
    }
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
        echo Error: the cause; seq 2000; false\
        """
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
        .allMatch(pid ->
            ProcessHandle.of(Long.parseLong(pid)).flatMap(each -> each.info().command()).isEmpty());
  }

  @Test
  void a_service_that_does_not_start_is_named_with_its_log() throws IOException {
    Result result =
        explore(with(FIXED, "services: {counter: {restart: 'no', command: 'ls /no-config'}}"));

    assertEnds(result, 2, "counter stays down", "/no-config", "15 of 15 cells were not tried");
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

    Result result = explore(files, "--services=web", "--nemesis=main", "--seeds=2");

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
        explore(BUGGY, "--nemesis=main", "--shard=1/8", "--json", "--known=" + known),
        0,
        "NEVER",
        "\"state\":\"known\"");
  }

  @Test
  void a_program_that_does_not_exist_is_refused_before_the_stack_starts() {
    assertEnds(
        explore(FIXED, "--", "npm test"), 254, "'npm test' is not on the PATH", "separate words");
    assertEnds(explore(FIXED, "--", "./no-tests.sh"), 254, "is not an executable file");
    assertThat(folder.resolve("table")).doesNotExist();
  }

  @Test
  void no_file_has_a_command_of_the_host() throws IOException {
    Result result =
        explore(FIXED, "--set=setup=true madeUpPhrase1", "--", "false", "madeUpPhrase2");

    assertEnds(result, 2, "The tests fail without any fault");
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(new String(Files.readAllBytes(file), UTF_8))
            .as("%s", file)
            .doesNotContain("madeUpPhrase");
      }
    }
    assertThat(Files.readString(folder.resolve("searches/latest/search.json")))
        .contains("-- COMMAND");
  }

  @Test
  void a_container_that_vanishes_after_the_start_is_an_error_of_the_harness() {
    String tests =
        "echo >>%s/runs; [ $(wc -l <%<s/runs) -lt 4 ] || docker rm -f $(docker compose ps -q web)"
            .formatted(folder);

    Result result = explore(FIXED, "--", "sh", "-c", tests);

    assertEnds(result, 255, "the container of web is gone");
    assertThat(result.out() + result.err()).doesNotContain("unclear", "The tests fail");
  }

  @Test
  void tests_reach_a_profile_and_ipv6_and_find_no_earlier_output() throws IOException {
    int port = freePort();
    String files =
        with(
            FIXED,
            """
            services:
              web: {ports: ['%s:8000'], expose: ['9000-9002']}
              cli: {image: 'debian:bookworm-slim', profiles: [tools], volumes: ['%s:/data'], command: touch /data/by-cli}
              debug: {image: 'debian:bookworm-slim', profiles: [tools], network_mode: host}
            """
                .formatted(port, Files.createDirectory(folder.resolve("data"))));
    boolean hasIpv6 = NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null;
    String tests =
        """
        docker compose --profile tools run --rm -T cli && echo the profile ran
        docker compose run --rm -T debug true || echo not in the network of the host
        head -n 1 </dev/tcp/%s/%s
        docker compose port web 8000
        echo outputs: $(ls "${COMPOSE_FILE%%/*}" | grep -c -e -run-)
        false\
        """
            .formatted(hasIpv6 ? "::1" : "127.0.0.1", port);

    explore(files, "--set=setup=true", "--", "bash", "-c", tests);

    assertThat(Files.readString(folder.resolve("table/latest/tests.log")))
        .contains(
            "the profile ran",
            "not in the network of the host",
            "visitor",
            "127.0.0.1:" + port,
            "outputs: 1");
    assertThat(folder.resolve("data")).isEmptyDirectory();
  }

  @Test
  @Tag("nightly")
  void tests_that_only_enter_containers_are_unable_to_fail() throws IOException {
    String services =
        """
        services:
          counter: {read_only: true, user: nobody, healthcheck: {test: 'true', interval: 1s}}
          web: {depends_on: {counter: {condition: service_healthy}}}
          beside: {image: 'debian:bookworm-slim', command: sleep 999, init: true, network_mode: 'service:web'}
        """;

    assertEnds(
        explore(
            with(FIXED, services),
            "--nemesis=action:restart",
            "--seeds=1",
            "--",
            "sh",
            "-c",
            "docker compose exec -T web true && docker compose exec -T counter true"),
        2,
        "unable to fail");
  }

  @Test
  @Tag("nightly")
  void a_replica_is_replaced_with_its_number_networks_and_volumes() throws IOException {
    String files =
        with(
            FIXED,
            """
            services:
              counter: {networks: [back]}
              web: {scale: 2, networks: [front, back], volumes: [/kept], tmpfs: [/scratch], ports: ['8000']}
            networks: {front: {}, back: {}}
            """);
    String each = "for i in 1 2; do docker compose exec -T --index $i web %s || exit; done";

    Result result =
        explore(
            files,
            "--services=web",
            "--nemesis=action:restart",
            "--shard=2/3",
            "--set=setup=" + each.formatted("touch /kept/file"),
            "--",
            "sh",
            "-c",
            each.formatted(
                "bash -c 'ls /kept/file /scratch /sys/class/net/eth1 && grep visitor </dev/tcp/web/8000'"));

    assertEnds(result, 0, "web, replace: ");
  }

  @Test
  @Tag("nightly")
  void a_new_container_gets_its_configs_and_hooks_with_compose_2() throws Exception {
    Needs.that(
        Prerequisite.COMPOSE_2,
        new ProcessBuilder("docker", "compose", "version").start().waitFor() == 0,
        "'docker compose' does not work");
    String files =
        with(
            FIXED,
            """
            services:
              web:
                configs: [{source: app, target: /app.conf}]
                secrets: [home]
                post_start: [{command: [touch, /run/hook]}]
            configs: {app: {content: blue}}
            secrets: {home: {environment: HOME}}
            """);

    Result result =
        explore(
            files,
            "--services=web",
            "--nemesis=action:restart",
            "--shard=2/3",
            "--set=tests=web: ls /app.conf /run/secrets/home /run/hook && bash /app/smoke.sh");

    assertEnds(result, 0, "web, replace: ");
    assertThat(Files.readString(folder.resolve("table/latest/report.html")))
        .doesNotContain("not on a volume");
  }

  @Test
  @Tag("nightly")
  void a_failure_of_an_earlier_fault_goes_to_the_cell_of_that_fault() throws IOException {
    // The first stack breaks at its second fault, the second never, and all others at their first.
    String setup = "echo >>%s/stacks".formatted(folder);
    String tests =
        """
        starts=$(docker compose exec -T web cat /kept/starts | wc -l)
        case $(wc -l <%s/stacks) in 1) broken=3 ;; 2) broken=99 ;; *) broken=2 ;; esac
        [ "$starts" != "$broken" ] && docker compose exec -T web bash /app/smoke.sh\
        """
            .formatted(folder);
    String files =
        with(
            FIXED,
            "services: {web: {init: true, volumes: [/kept], command: [sh, -c, 'echo >>/kept/starts; exec perl /app/web.pl']}}");

    Result result =
        explore(
            files,
            "--services=web",
            "--nemesis=action:restart",
            "--seeds=2",
            "--set=setup=" + setup,
            "--",
            "sh",
            "-c",
            tests);

    assertEnds(result, 1, "web, restart: NEVER", "web, replace: unclear");
  }

  @Test
  @Tag("nightly")
  void a_container_that_docker_cannot_start_again_is_an_error_of_the_harness() {
    // Amid the outage, the tests put the stopped service into a network, and remove that network.
    String tests =
        """
        docker compose exec -T counter true && exit
        docker network create gone-$$
        docker network connect gone-$$ $(docker compose ps -aq counter)
        docker network rm gone-$$\
        """;

    Result result =
        explore(
            FIXED, "--services=counter", "--nemesis=kill", "--shard=2/4", "--", "sh", "-c", tests);

    assertEnds(result, 255, "Docker cannot start");
  }
}
