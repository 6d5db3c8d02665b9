package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches whole run stores for made-up secrets. */
@Tag("docker")
class StoredSecretsTests {
  /** Tells all that it knows, and answers each read with a value that only looks like a secret. */
  private static final String NODE =
      """
      import json, os, sys
      told = ' '.join([sys.argv[2], os.environ.get('SHOP_TOKEN', ''), 'db://u:MADEUP3@h'])
      print('started with', told, file=sys.stderr, flush=True)
      assert sys.argv[2] == 'MADEUP1'
      for line in sys.stdin:
          m = json.loads(line)
          answer = {'init': {'type': 'init_ok'}, 'read': {'type': 'read_ok', 'value': 'token=kept'}}.get(
              m['body']['type'], {'type': 'error', 'code': 11, 'text': 'refused ' + told})
          answer['in_reply_to'] = m['body']['msg_id']
          print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': answer}), flush=True)
      """;

  @TempDir Path folder;

  private String node() throws IOException {
    return "python3 " + Files.writeString(folder.resolve("node.py"), NODE) + " --password MADEUP1";
  }

  private String store() {
    return "--store=" + folder.resolve("runs");
  }

  private void assertNoSecretIn(String... someFiles) throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("runs"))) {
      List<Path> files = all.filter(Files::isRegularFile).toList();
      assertThat(files).extracting(each -> each.getFileName().toString()).contains(someFiles);
      for (Path file : files) {
        assertThat((file + Files.readString(file)).lines().filter(line -> line.contains("MADEUP")))
            .as("%s", file)
            .isEmpty();
      }
    }
  }

  @Test
  void a_run_has_none_and_its_replay_asks_for_them() throws Exception {
    Result first =
        Result.of(
            "test",
            "--on=local",
            "--node=" + node(),
            "--workload=lin-kv",
            "--nodes=1",
            "--nemesis=none",
            "--time-limit=1s",
            "--rate=50",
            "--seed=1",
            "--name=t",
            store());
    String run = folder.resolve("runs/t/latest").toString();
    Result refused = Result.of("replay", run, store());
    Result again =
        Result.inOwnJvm(
            Map.of("ORDEAL_SET_NODE", node(), "SHOP_TOKEN", "MADEUP2"), "replay", run, store());

    assertThat(first.exitCode()).as("%s", first).isEqualTo(ExitCode.INVALID);
    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(refused.err()).hasLineCount(1).contains("ORDEAL_SET_NODE");
    assertThat(again.exitCode()).as("%s", again).isEqualTo(ExitCode.INVALID);
    assertThat(Path.of(run, "history.jsonl"))
        .content(UTF_8)
        .contains("token=kept", "refused [masked] [masked] db://u:[masked]@h");
    assertNoSecretIn("trial.json", "harness.log", "report.html", "report.md", "node.log");
  }

  @Test
  void a_night_has_none_and_still_repeats_its_regression() throws IOException {
    Path night =
        Files.writeString(
            folder.resolve("night.yml"),
            """
            budget: 5m
            trial: {time-limit: 1s, nodes: 1, node: '%s'}
            matrix: [{targets: [stdio], workloads: [lin-kv], environments: [local], nemeses: [none], seeds: [1]}]
            """
                .formatted(node()));

    Result.of("nightly", night.toString(), store());
    Result second = Result.of("nightly", night.toString(), store());

    assertThat(second.exitCode()).as("%s", second).isEqualTo(ExitCode.INVALID);
    assertThat(second.out()).contains("regression");
    assertNoSecretIn("junit.xml", "regressions.yml", "summary.md", "index.html");
  }

  @Test
  void a_trial_without_a_verdict_leaves_none() throws IOException {
    Path target =
        Files.writeString(
            folder.resolve("target.yml"),
            """
            port: 8378
            start-limit: 3s
            node:
              command: [sh, -c, 'echo has $DB_PASS MADEUP5 MADEUP6; exec python3 -m http.server -b ${host} ${port}']
              environment: {DB_PASS: MADEUP4}
              files: {app.conf: requirepass MADEUP5}
            http:
              read: {request: 'GET /${key}', absent: 404, headers: {Authorization: Bearer MADEUP6}}
              write: {request: 'PUT /${key}', body: '${value}'}
            """);

    Result result =
        Result.of(
            "test",
            "--on=local",
            "--target=" + target,
            "--nemesis=none",
            "--nodes=1",
            "--name=t",
            store());

    assertThat(result.exitCode()).isGreaterThanOrEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(folder.resolve("runs/t/latest/nodes/n1/node.log"))
        .content(UTF_8)
        .contains("has [masked] [masked] [masked]");
    assertNoSecretIn("node.log", "app.conf", "harness.log");
  }

  @Test
  @Tag("nightly")
  void a_search_and_an_experiment_have_none() throws IOException {
    Path experiment =
        Files.writeString(
            folder.resolve("e.yml"),
            """
            name: e
            hypothesis: It serves.
            target: stdio
            workload: lin-kv
            environment: local
            repetitions: 2
            trial: {time-limit: 2s, nodes: 1, node: '%s'}
            schedule: [{at: 1s, fault: pause, for: 100ms}]
            steady-state: {outage: {at-most: 1s}}
            """
                .formatted(node()));

    Result measured = Result.of("experiment", experiment.toString(), store());
    Result searched =
        Result.of(
            "explore",
            "--target=stdio",
            "--set",
            "node=" + node(),
            "--workload=lin-kv",
            "--seed=606031684",
            "--seeds=1",
            "--threads=1",
            store());

    assertThat(measured.err() + searched.err()).isEmpty();
    assertNoSecretIn("index.html", "shrunk.scenario", "suspects.json");
  }
}
