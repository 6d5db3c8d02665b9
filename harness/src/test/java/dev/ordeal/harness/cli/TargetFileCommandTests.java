package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Environments;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.ScenarioFile;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials of a small store in Python that a file describes. */
@Tag("commands")
class TargetFileCommandTests {
  private static final String STORE =
      """
      port: 8377
      node:
        command: [python3, store.py, '${host}', '${port}', 0]
      http:
        read: {request: 'GET /${key}', absent: 404}
        write: {request: 'PUT /${key}', body: '${value}'}
        cas: {request: 'PUT /${key}?if=${expected}', body: '${value}', mismatch: 409}
        create: {request: 'PUT /${key}?if=none', body: '${value}', mismatch: 409}
      """;

  @TempDir Path folder;

  @BeforeEach
  void copyServer() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("store.py")) {
      Files.copy(in, folder.resolve("store.py"));
    }
  }

  private Path file(String yaml) throws IOException {

    return Files.writeString(folder.resolve("my #1 store.yml"), yaml);
  }

  private Result test(String yaml, String... more) throws IOException {
    List<String> words = new ArrayList<>(List.of("test", "--target=" + file(yaml), "--on=local"));
    words.addAll(List.of("--nemesis=none", "--time-limit=1s", "--store=" + folder, "--name=t"));
    words.addAll(List.of(more));
    return Result.of(words.toArray(String[]::new));
  }

  @Test
  void a_store_with_cas_runs_sets_and_its_trial_can_be_repeated() throws IOException {
    Result result = test(STORE, "--workload=set");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(folder.resolve("t/latest/history.jsonl")).content(UTF_8).doesNotContain("check");
    String stored = Files.readString(folder.resolve("t/latest/trial.json"));
    assertThat(TrialJson.read(stored, Registry.load()).command())
        .contains("--target '" + file(STORE) + "'");
  }

  @Test
  void a_store_without_cas_runs_registers() throws IOException {
    Result result = test(STORE.substring(0, STORE.indexOf("  cas:")));

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(folder.resolve("t/latest/history.jsonl"))
        .content(UTF_8)
        .contains("\"write\"")
        .doesNotContain("\"cas\"", "\"fail\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ?if=${expected} | ?iff=${expected} | cas [5, 6] must be a mismatch, but succeeded | b?iff=5 6; answer: HTTP 200 stored
          ?if=none        | ?new             | cas [null, 4] must be a mismatch             | request: PUT /check
          absent: 404     | absent: 410      | read must return null for a new key          | answer: HTTP 404 no such key
          GET /${key}     | GET /v/${key}    | read must return 1, but returned null        | request: GET /v/check
          mismatch: 409   | fail: 409        | must be a mismatch, but ended as fail        | answer: HTTP 409 differs
          """)
  void a_wrong_client_is_refused_with_its_request_and_the_answer(
      String right, String wrong, String problem, String exchange) throws IOException {
    Result result = test(STORE.replace(right, wrong) + "start-limit: 2s\n");

    assertThat(result.err()).hasLineCount(1).contains(problem, exchange);
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void a_store_with_stale_reads_passes_the_check_and_is_judged_by_the_trial() throws IOException {
    String stale = STORE.replace("'${port}', 0]", "'${port}', 0.2]");
    Path night =
        Files.writeString(
            folder.resolve("night.yml"),
            """
            budget: 5m
            trial: {time-limit: 1s}
            matrix: [{targets: ['%s'], environments: [local], nemeses: [none]}]
            """
                .formatted(file(stale)));

    Result first = Result.of("nightly", night.toString(), "--store=" + folder);
    Result next = Result.of("nightly", night.toString(), "--store=" + folder, "--dry-run");

    assertThat(first.exitCode()).as(first.out() + first.err()).isEqualTo(ExitCode.INVALID);
    assertThat(next.out()).contains("regression: " + file(stale));
  }

  @Test
  @Tag("nightly")
  void a_search_finds_that_the_store_forgets() throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Result result =
        Result.of(
            "explore",
            "--target=" + file(STORE),
            "--nemesis=kill",
            "--seed=1",
            "--stop-after=1",
            "--threads=1",
            "--store=" + folder);

    assertThat(result.out()).as(result.err()).contains("Lost write", "shrunk:");
    assertThat(
            Result.of("replay", folder + "/explore/latest/shrunk.scenario", "--store=" + folder)
                .out())
        .contains("failed as expected");
  }

  private Result simulate(String yaml) throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    return Result.of(
        "test",
        "--target=" + file(yaml),
        "--on=sim",
        "--nemesis=none",
        "--time-limit=1s",
        "--rate=20",
        "--clients=2",
        "--seed=1",
        "--twice",
        "--store=" + folder,
        "--name=t");
  }

  @Test
  void a_store_and_its_client_program_are_simulated() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("client.sh")) {
      Files.copy(in, folder.resolve("client.sh"));
    }

    Result result =
        simulate(
            STORE.substring(0, STORE.indexOf("http:"))
                + "program: {command: [bash, client.sh, '${host}', '${port}'], functions: [read, write]}");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("100%", "the same in a second run");
  }

  @Test
  @Tag("nightly")
  void a_replay_says_which_binary_has_changed() throws IOException {
    Path start = Files.writeString(folder.resolve("start"), "#!/bin/sh\nexec python3 \"$@\"\n");
    Files.setPosixFilePermissions(start, PosixFilePermissions.fromString("rwx------"));
    assertThat(simulate(STORE.replace("python3", "./start")).exitCode()).isZero();
    String[] replay = {"replay", folder + "/t/latest", "--store=" + folder};

    assertThat(Result.of(replay).out()).contains("same trace as recorded").doesNotContain("NOT");
    Files.writeString(start, "# changed", StandardOpenOption.APPEND);
    assertThat(Result.of(replay).out())
        .contains("NOT the same binaries as recorded: " + start + "\n");
  }

  @Test
  void a_count_of_another_processor_cannot_show_a_fix() throws IOException {
    Path target = Files.writeString(folder.resolve("store.yml"), STORE);
    for (Architecture then : Architecture.values()) {
      Path scenario =
          Files.writeString(
              folder.resolve("a.scenario"),
              "target %s\nnodes 1\nwrite n1\n# When saved, 9 of 9 runs around it failed%s.\n"
                  .formatted(target, then == Architecture.ARM64 ? " on arm64" : ""));
      assertThat(ScenarioFile.read(scenario, Registry.load()).saved().isPresent())
          .isEqualTo(then == Architecture.current().orElseThrow());
    }
  }

  @Test
  @Tag("nightly")
  void a_scenario_of_another_processor_offers_a_search_around_it() throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Architecture own = Architecture.current().orElseThrow();
    Path target = Files.writeString(folder.resolve("store.yml"), STORE);
    for (Architecture then : Architecture.values()) {
      Path scenario =
          Files.writeString(
              folder.resolve("a.scenario"),
              "# Recorded on %s\ntarget %s\nnodes 1\nwrite n1\n"
                  .formatted(then.dockerName(), target));
      Result result = Result.of("replay", scenario.toString(), "--store=" + folder);

      assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
      assertThat(result.out().lines())
          .filteredOn(line -> line.contains("its binaries differ"))
          .hasSize(then == own ? 0 : 1)
          .allMatch(line ->
              line.startsWith("since it was recorded on " + then.dockerName())
                  && line.endsWith("ordeal recheck " + scenario));
    }
  }

  @Test
  @Tag("nightly")
  void the_simulation_checks_the_client_and_names_a_node_that_has_ended() throws IOException {
    assertThat(simulate(STORE.replace("absent: 404", "absent: 410") + "start-limit: 2s").err())
        .hasLineCount(1)
        .contains("answer: HTTP 404 no such key");
    assertThat(simulate(STORE.replace("python3", "mkdir, " + folder + "/new")).err())
        .hasLineCount(1)
        .contains("n1 has ended", "mkdir: ", "refuses changes outside the node's folder");
  }

  @Test
  @Tag("nightly")
  void a_fatal_signal_fails_the_trial() throws IOException {
    Files.writeString(
        folder.resolve("start.sh"), "sh -c 'sleep 1; kill -SEGV $$' & python3 \"$@\"");

    Result result = simulate(STORE.replace("python3", "sh, start.sh"));

    assertThat(result.out()).as(result.err()).contains("on n1, sh was killed by SIGSEGV");
    assertThat(result.exitCode()).isEqualTo(ExitCode.INVALID);
  }

  @Test
  @Tag("nightly")
  void a_jar_beside_the_file_is_simulated_with_a_client_over_sql() throws IOException {
    Files.copy(
        ClassPath.maven("com.h2database:h2:2.6.260").entries().get(0), folder.resolve("h2.jar"));

    Result result =
        simulate(
            """
            port: 9092
            node:
              command: [java, -cp, h2.jar, org.h2.tools.Server, -tcp, -tcpAllowOthers, -ifNotExists, -baseDir, '${data}']
            sql:
              driver: h2.jar
              url: jdbc:h2:tcp://${host}:${port}/db;DB_CLOSE_DELAY=-1
              setup: ['CREATE TABLE r (k VARCHAR PRIMARY KEY, v VARCHAR)']
              read: SELECT v FROM r WHERE k = ${key}
              write: MERGE INTO r VALUES (${key}, ${value})
            """);

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  @Test
  void a_missing_program_is_refused_with_its_package() throws IOException {
    String yaml =
        STORE.replace("python3", "no-store").replace("node:", "node:\n  debian: [a-store]");

    Result result = Result.of("explore", "--target=" + file(yaml), "--store=" + folder);

    assertThat(result.err()).hasLineCount(1).contains("program no-store", "install a-store");
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void a_refused_login_does_not_wait_for_the_start_limit() throws IOException {
    Path script = folder.resolve("store.py");
    Files.writeString(script, Files.readString(script).replace("else 404", "else 401"));

    Result result = test(STORE + "start-limit: 8h\n");

    assertThat(result.err()).hasLineCount(1).contains("login refused: HTTP 401");
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void an_experiment_takes_a_file() throws IOException {
    Path experiment =
        Files.writeString(
            folder.resolve("experiment.yml"),
            """
            {name: e, hypothesis: It answers., target: '%s', environment: local, repetitions: 1,
             trial: {time-limit: 1s}, schedule: [], steady-state: {answered-rate: {at-least: 10%%}}}
            """
                .formatted(file(STORE)));

    Result result = Result.of("experiment", experiment.toString(), "--store=" + folder);

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  @Test
  void what_a_file_lacks_for_an_environment_is_named() throws IOException {
    assertThat(Result.of("explore", "--target=" + file("built-in: paxos")).err())
        .contains("does not say how nodes start");
    assertThat(Result.of("test", "--on=docker", "--target=" + file(STORE)).err())
        .contains("needs 'image' or 'debian'");
    assertThat(test(STORE, "--nodes=3").err()).contains("needs 'peer-ports'");
    assertThat(test(STORE.replace("store.py", "none.py")).err())
        .contains("no file none.py in " + folder);
    assertThat(test("built-in: paxos").err()).contains("does not say how nodes start");
  }

  @Test
  void a_node_changes_no_file_beside_the_target_file() throws IOException {
    Path data = Files.writeString(folder.resolve("store.db"), "mine");
    Path config = Files.writeString(folder.resolve("a.conf"), "mine");
    Files.writeString(
        folder.resolve("start.sh"),
        "grep mine ${1#*=} && echo | tee ${1#*=} $2 && shift 2 && exec python3 \"$@\"");

    Result result = test(STORE.replace("python3", "sh, start.sh, --config=a.conf, store.db"));

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(data).hasContent("mine");
    assertThat(config).hasContent("mine");
  }

  @Test
  @Tag("nightly")
  void a_script_beside_the_file_gets_into_the_image() throws IOException {
    Needs.check(
        Prerequisite.DOCKER,
        EnvironmentException.class,
        () -> Environments.docker().check(new PaxosTarget()));
    Path file = file(STORE.replace("node:", "node:\n  debian: [python3]"));

    Result result =
        Result.of(
            "test",
            "--target=" + file,
            "--on=docker",
            "--nemesis=none",
            "--time-limit=2s",
            "--store=" + folder);

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  /** The last node starts late, and the command fails at its first try. */
  private String cluster() throws IOException {
    Files.writeString(
        folder.resolve("form.py"),
        """
        import http.client, sys
        def status(node, method, path):
            connection = http.client.HTTPConnection(node)
            connection.request(method, path, "1" if method == "PUT" else None)
            return connection.getresponse().status
        nodes = sys.argv[1].split()
        if status(nodes[0], "PUT", "/tried?if=none") == 200:
            status(nodes[1], "PUT", "/listened")
            sys.exit("not yet")
        assert status(nodes[1], "GET", "/listened") == 200
        for node in nodes:
            status(node, "PUT", "/" + sys.argv[2])
        """);
    return STORE
            .replace(
                "[python3,", "[sh, -c, 'test ${number} = 1 || sleep 2; exec python3 \"$@\"', sh,")
            .replace("node:", "node:\n  debian: [python3]\n  peer-ports: [8378]")
        + """
        nodes: 2
        form: {command: [/usr/bin/python3, form.py, '${addresses}', '${nodes:x%}']}
        ready: GET /xn1,xn2
        """;
  }

  @ParameterizedTest
  @Tag("nightly")
  @ValueSource(strings = {"sim", "local", "docker"})
  void a_command_forms_the_cluster_once_all_nodes_listen(String environment) throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Needs.check(
        Prerequisite.DOCKER,
        EnvironmentException.class,
        () -> Environments.docker().check(new PaxosTarget()));

    Result result =
        Result.of(
            "test",
            "--target=" + file(cluster()),
            "--on=" + environment,
            "--clients=1",
            "--rate=20",
            "--nemesis=none",
            "--time-limit=1s",
            "--store=" + folder);

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  @Test
  void another_size_and_a_form_that_keeps_failing_are_refused() throws IOException {
    Result failed = test(STORE + "start-limit: 5s\nform: {request: 'GET /form'}");

    assertThat(failed.err()).hasLineCount(1).contains("'form' of", "no such key");
    assertThat(failed.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(test(cluster(), "--nodes=3").err()).contains("has 2 nodes, not 3");
  }
}
