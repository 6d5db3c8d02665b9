package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches {@code support/counter} on Docker with several copies, and tests on the host. */
@Tag("recovery")
@Tag("nightly")
class DockerCopiesTests {
  private static final String BUGGY = "../support/counter/compose.yml";
  private static final String FIXED = BUGGY + ",../support/counter/fixed.yml";
  private static final String ONE_COPY = "Ordeal uses one copy of the stack, since ";

  @TempDir private Path folder;
  private int port;
  private String recoveryLimit = "1s";
  private String traffic = "requests";

  /** Asks the web service through its published port. */
  private String visit;

  @BeforeEach
  void find_the_engine_and_a_port() throws IOException {
    TestEngine.engine();
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    visit = "read -r -t 5 a </dev/tcp/127.0.0.1/%s; echo $a; [[ $a == visitor* ]]".formatted(port);
  }

  private String[] command(String files, String keysOfWeb, String tests, String... options)
      throws IOException {
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            "services: {web: {ports: ['%s:8000', '8000'], %s}}".formatted(port, keysOfWeb));
    return Stream.of(
            Stream.of(
                "explore",
                "--compose=" + files + "," + more,
                "--store=" + folder,
                "--set=traffic=" + traffic,
                "--set=recovery-limit=" + recoveryLimit),
            Stream.of(options),
            Stream.of("--", "bash", "-c", tests))
        .flatMap(words -> words)
        .toArray(String[]::new);
  }

  /** Restarts and replaces the web service of the sound stack, with three copies. */
  private Result twoCells(String keysOfWeb, String setup, String tests) throws IOException {
    return Result.of(
            command(
                FIXED,
                keysOfWeb,
                tests,
                "--threads=3",
                "--services=web",
                "--nemesis=main",
                "--shard=2/2",
                "--set=setup=" + setup))
        .unwrapped();
  }

  private static void assertEnds(Result result, int exitCode, String... words) {
    assertThat(result.out() + result.err()).contains(words);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }

  @Test
  void cells_that_fail_alike_are_suspected_first_and_diagnosed_once() throws IOException {
    Result result =
        Result.of(command(BUGGY, "", visit, "--threads=7", "--nemesis=action:restart", "--seeds=4"))
            .unwrapped();

    assertEnds(
        result, 1, "suspected: counter, ", "counter, restart: NEVER", "counter, replace: NEVER");
    assertThat(result.out())
        .containsOnlyOnce("to find the stuck service")
        .containsPattern("web, restart: \\d+ s")
        .contains("repaired by a restart of web");
    assertThat(folder.resolve("searches/latest/search.json"))
        .content(UTF_8)
        .as("explore/latest is the run of the listed failure")
        .contains(folder.resolve("explore/latest").toRealPath().getFileName() + "/shrunk.scenario");
  }

  @Test
  void the_tests_run_one_at_a_time_and_their_compose_and_ports_reach_the_same_copy()
      throws IOException {
    traffic = "off"; // A fault between the two halves of a run would give them different names.
    String tests =
        """
        mkdir %1$s/lock || { touch %1$s/wrong; exit 1; }
        trap 'rmdir %1$s/lock' EXIT
        read -r -t 5 name <"/dev/tcp/$(tr : / <%1$s/address)" && [ -n "$name" ] || exit
        echo $name >>%1$s/reached
        [ "$name" = "$(docker compose exec -T web cat /etc/hostname)" ] || touch %1$s/wrong\
        """
            .formatted(folder);
    String server =
        """
        init: true, command: [perl, -MIO::Socket::INET, -e, \
        '$$s = IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1); \
        while ($$c = $$s->accept) { print $$c `cat /etc/hostname`; close $$c }']\
        """;

    Result result =
        twoCells(server, "docker compose port web 8000 >%s/address".formatted(folder), tests);

    assertEnds(result, 0, "up to 3 copies");
    assertThat(result.out()).doesNotContain(ONE_COPY);
    assertThat(folder.resolve("wrong")).doesNotExist();
    assertThat(Files.readAllLines(folder.resolve("reached")).stream().distinct())
        .hasSizeGreaterThan(2);
  }

  @Test
  void tests_that_need_what_the_last_set_up_has_written_get_one_copy() throws IOException {
    Result result =
        twoCells(
            "",
            "echo $COMPOSE_PROJECT_NAME >%s/token".formatted(folder),
            "grep -qx $COMPOSE_PROJECT_NAME %s/token && { %s; }".formatted(folder, visit));

    assertEnds(result, 0, ONE_COPY, "state on this machine");
  }

  @Test
  void tests_that_keep_what_their_first_run_has_written_keep_the_first_copy() throws IOException {
    String tests =
        "[ -f %1$s ] || echo $COMPOSE_PROJECT_NAME >%1$s; grep -qx $COMPOSE_PROJECT_NAME %1$s && { %2$s; }"
            .formatted(folder.resolve("token"), visit);

    assertEnds(twoCells("", "true", tests), 0, ONE_COPY, "state on this machine");
  }

  @Test
  void tests_that_use_the_name_of_a_container_get_one_copy() throws IOException {
    String name = "named-" + port;

    Result result =
        twoCells("container_name: " + name, "true", "docker exec " + name + " true; " + visit);

    assertEnds(result, 0, ONE_COPY, "with the name " + name);
  }

  @Test
  void a_program_that_stays_connected_gets_one_copy() throws IOException {
    String connect =
        "bash -c 'exec 3</dev/tcp/127.0.0.1/%s && read <&3 && { sleep 999 >/dev/null 2>&1 & }'";

    assertEnds(twoCells("", connect.formatted(port), visit), 0, ONE_COPY, "stays connected");
  }

  @Test
  void a_cut_and_a_slow_service_reach_the_tests_on_the_host() throws IOException {
    traffic = "off"; // Only the run in the middle of each fault is counted.
    // The server answers by itself, so only its way to the host can fail the tests.
    String server =
        """
        init: true, command: [perl, -MIO::Socket::INET, -e, \
        '$$s = IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1); \
        while ($$c = $$s->accept) { print $$c qq(visitor\\n); close $$c }']\
        """;
    String tests =
        "read -r -t 0.9 a </dev/tcp/127.0.0.1/%s; code=$?; [ $code -le 128 ] || echo $COMPOSE_PROJECT_NAME >>%s/late; exit $code"
            .formatted(port, folder);

    Result result =
        Result.of(
                command(
                    FIXED,
                    server,
                    tests,
                    "--threads=4",
                    "--services=web",
                    "--nemesis=partition,delay"))
            .unwrapped();

    assertEnds(result, 0, "web, cut: ", "web, slow: ");
    assertThat(Files.readAllLines(folder.resolve("late"))).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "KILL"})
  void a_search_holds_its_ports_keeps_its_suspicions_and_leaves_nothing(String signal)
      throws Exception {
    recoveryLimit = "10m"; // No suspicion is decided before the signal.
    String[] command = command(BUGGY, "", visit, "--threads=6");
    List<String> java = OrdealJvm.command(command);
    java.addAll(0, List.of("env", "--default-signal=INT"));
    Process search = new ProcessBuilder(java).redirectErrorStream(true).start();
    String own = "ordeal-" + search.pid() + "-";
    Path record;
    try (BufferedReader output = search.inputReader(UTF_8)) {
      // Other cells may be suspected first, and a suspicion is wrapped over several lines.
      Pattern suspicion = Pattern.compile("(?m)^suspected: counter, .*no answer from the counter");
      StringBuilder text = new StringBuilder();
      while (!suspicion.matcher(Result.unwrapped(text.toString())).find()) {
        String line = output.readLine();
        assertThat(line).as("%s", text).isNotNull();
        text.append(line).append('\n');
      }
      CompletableFuture<Long> rest =
          CompletableFuture.supplyAsync(() -> output.lines().count(), Thread::startVirtualThread);
      while (search.isAlive() && shell("docker network ls -qf name=" + own).lines().count() < 6) {
        Thread.sleep(500);
      }
      record = folder.resolve("searches/latest/search.json").toRealPath();
      assertEnds(Result.of(command), 254, "port %s of service web is in use".formatted(port));
      shell("kill -%s %s".formatted(signal, search.pid()));
      search.waitFor();
      rest.join();
    } finally {
      search.destroy();
    }
    if (signal.equals("KILL")) {
      assertEnds(Result.of("clean"), 0, own);
    }

    assertThat(Files.readString(record)).contains("SUSPECTED", "no answer from the counter");
    assertThat(shell("docker ps -a --no-trunc; docker network ls; docker volume ls"))
        .doesNotContain(own, "-" + search.pid());
  }

  private static String shell(String line) throws IOException, InterruptedException {
    Process process = new ProcessBuilder("sh", "-ec", line).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
