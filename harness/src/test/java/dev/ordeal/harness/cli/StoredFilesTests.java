package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Trace;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.experiment.ConditionResult;
import dev.ordeal.harness.experiment.ExperimentFile;
import dev.ordeal.harness.experiment.PastExperiment;
import dev.ordeal.harness.nightly.PastNight;
import dev.ordeal.harness.nightly.TrialOutcome;
import dev.ordeal.harness.target.Port;
import dev.ordeal.history.Histories;
import dev.ordeal.history.HistoryFormat;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.node.trace.TraceCheck;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunState;
import dev.ordeal.report.RunSummary;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.runner.TraceJson;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.search.explorer.SeedFile;
import dev.ordeal.search.explorer.SeedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Opens what the releases stored, and finds all of it there. */
class StoredFilesTests {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Registry REGISTRY = Registry.load();

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "FIRST, 14, 7240b0e1a5a27600, 673",
    "SECOND, 28, fbb9e4ad628c536d, 712",
    "THIRD, 25, fbb9e4ad628c536d, 712",
    "FOURTH, 25, fbb9e4ad628c536d, 712",
    "FIFTH, 48, fbb9e4ad628c536d, 712"
  })
  void a_run_is_listed(Release release, long millis, String hash, long events) throws IOException {
    RunDirectory run = RunDirectory.open(release.run("valid"));

    RunSummary summary = RunSummary.read(run);

    assertThat(summary.problems()).isEmpty();
    assertThat(summary.state()).isEqualTo(RunState.VALID);
    assertThat(summary.reason()).isEqualTo("Linearizable: 13 operations on 2 keys.");
    assertThat(summary.checkerMillis()).hasValue(millis);
    assertThat(
            List.of(
                summary.target(),
                summary.environment(),
                summary.workload(),
                summary.nemesis(),
                summary.seed()))
        .containsExactly("paxos", "sim", "register", "kill:leader@500ms+1s", "1");
    assertThat(run.figures())
        .usingCharset(UTF_8)
        .hasContent(withoutRates(summary.figures().orElseThrow().json()));
    assertThat(TraceJson.read(run.path())).contains(new Trace(hash, events));
  }

  @ParameterizedTest
  @EnumSource
  void the_plan_of_a_run_is_read_whole(Release release) throws IOException {
    String stored = Files.readString(release.run(Release.INVALID).resolve("trial.json"));

    String written = TrialJson.of(TrialJson.read(stored, REGISTRY), Instant.EPOCH);

    // All releases ran the same trial, and the second has today's names.
    JsonNode second =
        JSON.readTree(Release.SECOND.run(Release.INVALID).resolve("trial.json").toFile());
    Map<String, JsonNode> plan = new TreeMap<>();
    ((ObjectNode) second)
        .remove(List.of("started", "targetVersion", "versions"))
        .properties()
        .forEach(field -> plan.put(field.getKey(), field.getValue()));
    JsonNode today = JSON.readTree(written);
    // These settings came later, and have their defaults.
    today
        .withObject("/workload/options")
        .remove(List.of("deletes", "overwrites", "value-bytes", "promises", "converges-within"));
    assertThat(plan)
        .hasSize(17)
        .allSatisfy((name, value) -> assertThat(today.get(name)).as(name).isEqualTo(value));
  }

  @ParameterizedTest
  @EnumSource
  void a_history_is_written_as_it_was_read(Release release) throws IOException {
    for (String name : List.of("valid", Release.INVALID, "local")) {
      Path stored = release.run(name).resolve("history.jsonl");
      Path written = directory.resolve(name);

      Histories.write(JsonlHistory.read(stored), written, HistoryFormat.JSONL);

      assertThat(written).hasSameBinaryContentAs(stored);
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_report_of_a_run_is_drawn_from_its_files(Release release) throws IOException {
    RunDirectory run =
        RunDirectory.open(Release.onlyRun(release.copyTo(directory), Release.INVALID));

    String page = Files.readString(HtmlReport.write(run));

    assertThat(release.run(Release.INVALID).resolve("figures.json"))
        .usingCharset(UTF_8)
        .hasContent(withoutRates(Files.readString(run.figures())));
    assertThat(page)
        .contains("<h2>Counterexample", "<h2>Checkers", "<h2>Keys", "<h2>Faults")
        .contains("process 0 read 1", "leader: n1 | n2 n3", "--plant F01")
        .contains("\"groups\":8,\"at\":[1.195,2.195,4.195", "\"counts\":[[3,2,3],[0,5,3],[5,3,0]")
        .doesNotContain("<p class=\"problem\">");
    assertThat(page.contains("Asks to accept at ballot 1.n2 slot 3: write 2"))
        .as("the first release kept no messages")
        .isEqualTo(release != Release.FIRST);
  }

  @Test
  void a_failure_that_the_history_does_not_show_is_not_reported_as_a_pass() throws IOException {
    Path page = directory.resolve("again.html");

    Result result =
        Result.of("report", "--output=" + page, Release.THIRD.run("scenario").toString());

    assertThat(result.out())
        .contains("valid: Linearizable", "failed all the same. Invariant violated (cannot-start)");
    assertThat(page).content(UTF_8).contains("n3 exited again at each of 3 starts");
  }

  @ParameterizedTest
  @EnumSource
  void the_traces_of_nodes_are_checked(Release release) throws IOException {
    Map<String, Path> traces = new TreeMap<>();
    for (String node : List.of("n1", "n2", "n3")) {
      traces.put(node, release.run("local").resolve("nodes/" + node + "/trace.jsonl"));
    }

    TraceCheck check = TraceCheck.of(traces);

    assertThat(check.violations()).isEmpty();
    // These two are checked only if the traces of all nodes are complete.
    assertThat(check.watched()).map(Enum::name).contains("I04", "I08");
  }

  @ParameterizedTest
  @EnumSource
  void a_witness_is_accepted(Release release) throws IOException {
    assertThat(verify(release.run("valid"), release.file("valid.witness.json")))
        .isEqualTo("accepted: valid: 2 keys, each with an order\n");
    assertThat(verify(release.run(Release.INVALID), release.file("invalid.witness.json")))
        .isEqualTo("accepted: invalid: no order for 3 operations on key k0\n");
  }

  @ParameterizedTest
  @CsvSource({"skew, serializable", "aborted, read-committed"})
  void a_transaction_witness_is_accepted(String name, String broken) {
    Release release = Release.SECOND;

    assertThat(verify(release.file(name + ".jsonl"), release.file(name + ".witness.json")))
        .startsWith("accepted: invalid")
        .contains(broken);
  }

  private static String verify(Path history, Path witness) {
    Result result = Result.of("verify", history.toString(), witness.toString());
    assertThat(result.exitCode()).as("%s", result).isZero();
    return result.out();
  }

  @ParameterizedTest
  @EnumSource
  void a_scenario_is_replayed(Release release) {
    Result result =
        Result.of("replay", "" + release.file("shrunk.scenario"), "--store", "" + directory);

    assertThat(result.out()).contains("2 paxos", "failed as expected: I05");
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource
  void a_scenario_with_every_fault_keeps_all_its_lines_in_the_present_syntax(Release release)
      throws Exception {
    Path stored = release.file("all-faults.scenario");

    Scenario scenario =
        ScenarioReader.read(Files.readString(stored), REGISTRY, new SimEnvironment());

    assertThat(scenario.injections()).hasSize(24);
    String text = ScenarioText.of(scenario, List.of());
    assertThat(ScenarioReader.read(text, REGISTRY, new SimEnvironment()).injections())
        .containsExactlyInAnyOrderElementsOf(scenario.injections());
    assertThat(text.replaceAll("(?m) for \\S+$", "").lines())
        .containsExactlyInAnyOrderElementsOf(
            Files.readString(stored)
                .replaceAll("(?m)at \\S+ end \\d+\n| for \\S+$", "")
                .replaceAll("(?m)^(at [^\\s:]+):?( begin \\d+)?", "$1:")
                .lines()
                .toList());
  }

  @ParameterizedTest
  @EnumSource
  void a_night_is_listed(Release release) throws IOException {
    PastNight night =
        PastNight.list(release.file("store")).stream()
            .filter(past -> past.directory().path().getParent().endsWith("small"))
            .findFirst()
            .orElseThrow();

    assertThat(night.trouble()).isEmpty();
    assertThat(night.counts())
        .isEqualTo(Map.of(TrialOutcome.Kind.INVALID, 1, TrialOutcome.Kind.VALID, 1));
    assertThat(night.worst().get("paxos+F01 register partition:leader@500ms+2s sim").run())
        .contains(release.run(Release.INVALID));
  }

  @ParameterizedTest
  @EnumSource
  void a_night_is_merged_and_its_regression_comes_first_in_the_next(Release release)
      throws IOException {
    Path shards = Files.createDirectory(directory.resolve("shards"));
    release.copyTo(shards);
    String file = release.file("night.yml").toString();
    String merged = directory.resolve("merged").toString();

    Result merge = Result.of("nightly", file, "--merge", shards.toString(), "--store", merged);
    Result next = Result.of("nightly", file, "--dry-run", "--seed", "2", "--store", merged);

    assertThat(merge.out()).contains("1 invalid, 1 valid of 2 trials");
    String regressions = "nights/small/regressions.yml";
    List<String> stored = Files.readAllLines(release.file("store").resolve(regressions));
    assertThat(Files.readAllLines(Path.of(merged, regressions)))
        .containsAll(stored.stream().filter(line -> !line.matches("#.*| *trial:.*")).toList());
    assertThat(next.out().lines())
        .containsExactly(
            "regression: paxos+F01 register partition:leader@500ms+2s sim, seed 1",
            "paxos register none sim, seed 1",
            "2 trials in shard 1/1, seed 2");
  }

  @ParameterizedTest
  @CsvSource({"FIRST, 2", "SECOND, 3", "THIRD, 3", "FOURTH, 3", "FIFTH, 3"})
  void an_experiment_is_planned_and_listed(Release release, int conditions) throws IOException {
    ExperimentFile file = ExperimentFile.read(release.file("experiment.yml"));
    PastExperiment past = PastExperiment.list(release.file("store")).get(0);

    assertThat(file.steadyState()).hasSize(conditions);
    assertThat(past.hypothesis()).isEqualTo(file.hypothesis()).startsWith("Losing the leader");
    assertThat(past.repetitions()).isEqualTo(file.repetitions()).isEqualTo(2);
    assertThat(past.outcome()).contains(ConditionResult.Outcome.FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "FIRST, 2026-12-26 04:19  1 843 632  ± 19 890 724, 0.1.0-SNAPSHOT",
    "SECOND, 2026-12-26 04:19  5 377 419  ± 75 453 046, 0.1.0-SNAPSHOT",
    "THIRD, 2026-12-29 12:12  1 286 646  ± 1 871 993, 0.1.0-SNAPSHOT (5dab7b42)"
  })
  void a_benchmark_result_is_shown(Release release, String score, String version) {
    Result result = Result.of("bench", "--trend", "--store", release.file("store").toString());

    assertThat(result.out())
        .contains("on 2 × AMD EPYC, 24 GiB, Linux amd64, JDK 17", ", quick runs\n")
        .contains("CodecBenchmark.encodePeerFrame (batch=64), commands/s")
        .contains("  " + score + "    first  " + version + "\n");
  }

  @Test
  void a_drafted_target_file_is_read() {
    assertThat(REGISTRY.target(Release.THIRD.file("target.yml").toString()).ports())
        .map(Port::number)
        .containsExactly(8500);
  }

  @ParameterizedTest
  @CsvSource({
    "SECOND, ./ordeal replay --target paxos, 1 2 2.3 3",
    "THIRD, ordeal replay --target paxos, 1 2 2.3",
    "FOURTH, ordeal replay --target paxos --plant M22, 1 2 2.3 3"
  })
  void a_search_corpus_is_written_as_it_was_read(Release release, String command, String paths)
      throws IOException {
    Path stored = release.file("corpus/paxos.txt");
    SeedFile copy = new SeedFile(directory.resolve("paxos.txt"), command);

    List<SeedPath> seeds = new SeedFile(stored, command).read();
    copy.write(seeds);

    assertThat(seeds).map(SeedPath::toString).containsExactly(paths.split(" ", -1));
    assertThat(copy.path()).usingCharset(UTF_8).hasSameTextualContentAs(stored, UTF_8);
  }

  /** These releases stored only the counts of a period. */
  private static String withoutRates(String figures) {
    return figures.replaceAll(",\\s+\"(okRate|answeredRate)\" : [\\w.]+", "");
  }
}
