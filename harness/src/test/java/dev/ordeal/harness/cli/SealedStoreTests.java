package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Environments;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Trials of a replicated store with a seal, a token, a leader and weaker modes, which a file
 * describes.
 */
@Tag("commands")
class SealedStoreTests {
  private static final String TOKEN = "root-51be0d";
  private static final String STORE =
      """
      settings: {reads: current, size: 1, promise: linearizable}
      port: 8379
      nodes: ${size}
      promises: ${promise}
      converges-within: 2s
      node:
        debian: [python3]
        peer-ports: [8380]
        command: [python3, sealed.py, '${host}', '${port}', '${node}', '${data}', '${reads}', '${nodes}']
      form:
        - request: PUT /init
          keep: {unseal-key: /keys/0, token: /token}
        - {request: PUT /mounted, body: '1', headers: {X-Token: '${token}'}}
      after-start: {request: PUT /unseal, json: {key: '${unseal-key}'}}
      leader: {request: GET /leader, value: /address}
      http:
        headers: {X-Token: '${token}'}
        read: {request: 'GET /${key}', absent: 404}
        write: {request: 'PUT /${key}', body: '${value}'}
      """;

  @TempDir Path folder;

  @BeforeEach
  void copyServer() throws IOException {
    for (String name : List.of("sealed.py", "store.py", "client.sh")) {
      try (InputStream in = getClass().getResourceAsStream(name)) {
        Files.copy(in, Files.createDirectories(folder.resolve("own")).resolve(name));
      }
    }
  }

  private Path file(String yaml) throws IOException {
    return Files.writeString(folder.resolve("own/store.yml"), yaml);
  }

  private Result test(String yaml, String options) throws IOException {
    if (options.contains("--on=sim")) {
      Needs.jdk25(SimulatorJvm::find);
    }
    return Result.of(
        Stream.concat(
                Stream.of(
                    "test",
                    "--target=" + file(yaml),
                    "--store=" + folder.resolve("runs"),
                    "--name=t",
                    "--seed=1"),
                Stream.of(options.split(" ")))
            .toArray(String[]::new));
  }

  private Path latest() {
    return folder.resolve("runs/t/latest");
  }

  private void assertUnsealedAfterKill(String options, String leader) throws IOException {
    Result result =
        test(STORE, options + " --nemesis=kill:leader@1s+1s --time-limit=3s --rate=10 --clients=3");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(Files.readAllLines(latest().resolve("history.jsonl")))
        .filteredOn(line -> line.contains("start-kill"))
        .isNotEmpty()
        .allMatch(
            line -> line.contains("\"nodes\":[\"" + leader + "\"]") && !line.contains("missed"));
    assertThat(latest().resolve("nodes/n1/node.log"))
        .content(UTF_8)
        .contains("the token is [masked]");
    try (Stream<Path> files = Files.walk(latest().toRealPath())) {
      for (Path stored : files.filter(Files::isRegularFile).toList()) {
        assertThat(stored).content(ISO_8859_1).doesNotContain(TOKEN, "unseal-7f3a9c");
      }
    }
  }

  @Test
  void a_process_is_unsealed_after_each_start_and_its_token_is_never_stored() throws IOException {
    assertUnsealedAfterKill("--on=local", "n1");
  }

  @Test
  void a_simulated_fault_hits_the_leader_that_the_file_names() throws IOException {
    assertUnsealedAfterKill("--on=sim --set=size=3 --twice", "n2");
  }

  @Test
  @Tag("nightly")
  void a_fault_on_docker_hits_the_leader_that_the_file_names() throws IOException {
    Needs.check(
        Prerequisite.DOCKER,
        EnvironmentException.class,
        () -> Environments.docker().check(new PaxosTarget()));

    assertUnsealedAfterKill("--on=docker --set=size=3", "n2");
  }

  @ParameterizedTest
  @CsvSource({
    "lagging, regular, 1, Stale read",
    "lagging, sessions, 1, Session went back",
    "lagging, eventual, 0, All nodes agreed on 1 key after 2",
    "frozen, eventual, 1, No convergence",
    "current, regular, 0, missed a write that had ended before it",
    "current, sessions, 0, Clients read their own writes"
  })
  void the_promise_chooses_the_checker(String reads, String promise, int exitCode, String words)
      throws IOException {
    Result result =
        test(
            STORE,
            "--on=sim --nemesis=none --time-limit=1s --rate=30 --clients=2 --keys=1 --set=size=2 --set=reads=%s --set=promise=%s"
                .formatted(reads, promise));

    assertThat(Result.unwrapped(result.out())).as(result.err()).contains(words);
    assertThat(result.exitCode()).isEqualTo(exitCode);
    String checker = promise.equals("eventual") ? "convergence=2s" : promise;
    assertThat(Result.of("check", "--checker=" + checker, latest().toString()).exitCode())
        .isEqualTo(exitCode);
    assertThat(Result.of("check", latest().toString()).exitCode()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          value: /address | value: /name      | 15:9: no node has named a leader: the answer has nothing at /name
          token: /token   | token: /root      | 11:5: 'form' of
          key: '${unseal- | key: 'x${unseal-  | 14:14: this step of 'after-start' has not succeeded on n1: HTTP 400
          '${reads}'      | '${read}'         | 9:77: unknown placeholder 'read'
          {reads: current | {port: 1, reads: a | 1:18: ${port} is a placeholder already
          """)
  void a_mistake_gets_one_line_with_its_position(String right, String wrong, String message)
      throws IOException {
    Result result =
        test(STORE.replace(right, wrong) + "start-limit: 3s", "--on=local --nemesis=none");

    assertThat(result.err()).hasLineCount(1).contains("store.yml:" + message).doesNotContain(TOKEN);
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
  }

  @Test
  void a_node_that_the_file_fails_to_unseal_again_is_not_blamed() throws IOException {
    String once = STORE.replace("after-start: {", "after-start:\n  - {request: GET /fresh}\n  - {");

    Result result =
        test(once, "--on=sim --nemesis=kill@1s+1s --time-limit=3s --rate=3 --clients=1");

    assertThat(Result.unwrapped(result.out()))
        .as(result.err())
        .contains("perhaps because of the file", "'after-start' has not succeeded on n1: HTTP 409");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void an_unknown_setting_gets_the_position_of_the_known_ones() throws IOException {
    assertThat(test(STORE, "--on=local --set=reeds=frozen").err())
        .hasLineCount(1)
        .contains("store.yml:1:11: unknown setting 'reeds'; did you mean reads?");
  }

  @Test
  void a_replay_has_the_recorded_settings_and_says_if_the_file_has_changed() throws IOException {
    test(STORE, "--on=local --nemesis=none --time-limit=1s --set=reads=frozen");
    String[] replay = {"replay", latest().toString(), "--store=" + folder.resolve("runs")};

    file("# A comment changes nothing.\n" + STORE);
    assertThat(Result.of(replay).out()).contains("valid").doesNotContain("NOT");
    assertThat(latest().resolve("trial.json")).content(UTF_8).contains("\"reads\" : \"frozen\"");
    file(STORE.replace("2s", "3s"));
    assertThat(Result.of(replay).out()).contains("NOT the same target as recorded");
  }

  @Test
  void a_night_and_an_experiment_vary_the_settings() throws IOException {
    Path night =
        Files.writeString(
            folder.resolve("night.yml"),
            """
            budget: 5m
            trial: {time-limit: 1s, set: {promise: regular, size: 1}}
            matrix: [{targets: ['%s'], environments: [local], nemeses: [none]}]
            """
                .formatted(file(STORE.replace("2s", "100ms"))));
    Path experiment =
        Files.writeString(
            folder.resolve("experiment.yml"),
            """
            {name: e, hypothesis: It answers., target: '%s', environment: local, repetitions: 1,
             trial: {time-limit: 1s}, control: {trial: {set: {promise: sessions}}}, schedule: [],
             steady-state: {answered-rate: {at-least: 10%%}}}
            """
                .formatted(folder.resolve("own/store.yml")));

    for (Result each :
        List.of(
            Result.of("nightly", night.toString(), "--store=" + folder.resolve("runs")),
            Result.of("experiment", experiment.toString(), "--store=" + folder.resolve("runs")))) {
      assertThat(each.exitCode()).as(each.out() + each.err()).isZero();
    }
    try (Stream<Path> files = Files.walk(folder.resolve("runs"))) {
      assertThat(files.filter(each -> each.endsWith("verdict.json")))
          .extracting(each -> Json.JSON.readTree(each).path("checker").asString())
          .containsExactlyInAnyOrder(
              "convergence+regular", "linearizability", "convergence+sessions+written");
    }
  }

  private static String withProgram(String script) {
    return """
    port: 8379
    node: {command: [python3, store.py, '${host}', '${port}', 0]}
    program: {command: [bash, -c, '%s', '${host}', '${port}'], functions: [read, write]}
    """
        .formatted(script);
  }

  @Test
  void a_program_that_starts_slowly_has_no_time_out_and_catches_up_after_a_fault()
      throws IOException {
    Result result =
        test(
            withProgram("sleep 3; exec bash client.sh $0 $1"),
            "--on=sim --nemesis=pause@1s+2s --time-limit=12s --rate=3 --clients=2 --client-timeout=1s");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(Result.unwrapped(result.out())).contains("the client program takes 3");
    assertThat(Files.readAllLines(latest().resolve("history.jsonl")))
        .filteredOn(line -> line.contains("time-out"))
        .hasSizeBetween(1, 2);
  }

  @Test
  void the_verdict_names_a_program_that_cannot_keep_up() throws IOException {
    Result result =
        test(
            withProgram(
                "while read -r line; do sleep 1.5; echo $line; done | bash client.sh $0 $1"),
            "--on=sim --nemesis=none --time-limit=1s --rate=3 --clients=1 --client-timeout=1s");

    assertThat(Result.unwrapped(result.out()))
        .as(result.err())
        .contains("The client program cannot keep up");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void a_search_that_cannot_start_suggests_a_date_and_keeps_the_logs() throws IOException {
    Needs.jdk25(SimulatorJvm::find);
    Path file =
        file(
            """
            port: 8379
            start-limit: 5s
            node:
              command:
                - sh
                - -c
                - echo 'ERROR the license is not yet valid'; sleep 1000
            built-in: paxos
            """);

    Result result = Result.of("explore", "--target=" + file, "--store=" + folder.resolve("runs"));

    assertThat(result.err())
        .as(result.out())
        .hasLineCount(1)
        .contains("within 5 s", "n1 has logged: ERROR the license", "such as --date=");
    assertThat(result.exitCode()).isEqualTo(ExitCode.HARNESS_FAILED);
    assertThat(
            Path.of(
                result.err().replaceFirst("(?s).*logs are in ([^;\\s]+).*", "$1"), "n1/node.log"))
        .isNotEmptyFile();
  }
}
