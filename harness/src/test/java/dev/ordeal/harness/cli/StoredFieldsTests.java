package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.bench.BenchmarkStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Repeats the commands that wrote the files of the releases. Users' programs read these files too,
 * so every field must still be written, with the same type. New fields are welcome.
 */
class StoredFieldsTests {
  private static final JsonMapper JSON = new JsonMapper();

  /** The fields of the first release that the second had changed already. Never add to these. */
  private static final Map<String, Set<String>> CHANGED_BY_SECOND =
      Map.of(
          "trial.json",
              Set.of(
                  "/keys",
                  "/keys: whole",
                  "/workload/options/operationsPerKey",
                  "/workload/options/operationsPerKey: whole"),
          "night.json", Set.of("/trials/*/checkerMillis: whole"));

  @TempDir private static Path today;

  @BeforeAll
  static void write() throws IOException {
    Release last = Release.SECOND;
    store(0, "replay", last.run("valid").toString());
    store(1, "nightly", last.file("night.yml").toString(), "--seed", "1");
    store(1, "experiment", last.file("experiment.yml").toString(), "--seed", "1");
  }

  private static void store(int exitCode, String... command) {
    Result result =
        Result.of(
            Stream.concat(Stream.of(command), Stream.of("--store", today.toString()))
                .toArray(String[]::new));
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @EnumSource
  void a_run_has_all_its_files_and_fields(Release release) throws IOException {
    assertStillWritten(release, "valid");
    assertStillWritten(release, Release.INVALID);
  }

  @Test
  void a_run_of_a_message_program_has_all_its_files_and_fields() throws IOException {
    store(
        0,
        ("test --node src/test/nodes/echo.sh -w echo --on local --node-count 1 --time-limit 200ms"
                + " --rate 50 --seed 1 --name echo")
            .split(" ", -1));

    assertStillWritten(Release.SECOND, "echo");
  }

  @Test
  void a_run_of_real_nodes_has_the_fields_that_simulated_ones_lack() throws IOException {
    store(
        0,
        "test --on local --nodes 1 --nemesis none --time-limit 200ms --name local".split(" ", -1));
    Path written = Release.onlyRun(today, "local");

    assertThat(fields(written.resolve("prometheus.json")))
        .containsAll(fields(Release.SECOND.run("local").resolve("prometheus.json")));
    assertThat(fields(written.resolve("moments.jsonl"))).contains("/version: text");
  }

  @ParameterizedTest
  @EnumSource
  void a_night_and_its_regressions_have_all_their_fields(Release release) throws IOException {
    assertStillWritten(release, "nights/small");
  }

  @ParameterizedTest
  @EnumSource
  void an_experiment_has_all_its_fields(Release release) throws IOException {
    assertStillWritten(release, "experiments/leader-loss");
  }

  @ParameterizedTest
  @EnumSource
  void a_benchmark_result_is_written_as_it_was_read(Release release, @TempDir Path directory)
      throws IOException {
    Path written =
        new BenchmarkStore(directory)
            .add(new BenchmarkStore(release.file("store/bench")).runs().get(0));

    assertThat(written).hasFileName(release.run("bench").getFileName().toString());
    assertThat(JSON.readTree(written.toFile()))
        .isEqualTo(JSON.readTree(release.run("bench").toFile()));
  }

  @ParameterizedTest
  @EnumSource
  void a_witness_has_all_its_fields(Release release) throws IOException {
    assertWitness(release.file("valid.witness.json"), release.run("valid"), "linearizability");
    assertWitness(
        release.file("invalid.witness.json"), release.run(Release.INVALID), "linearizability");
  }

  @Test
  void a_transaction_witness_has_all_its_fields() throws IOException {
    Release release = Release.SECOND;
    assertWitness(release.file("skew.witness.json"), release.file("skew.jsonl"), "transactions");
    assertWitness(
        release.file("aborted.witness.json"), release.file("aborted.jsonl"), "transactions");
  }

  private static void assertWitness(Path stored, Path history, String checker) throws IOException {
    Path written = Files.createTempFile(today, "witness", ".json");

    Result.of("check", "--checker", checker, history.toString(), "--witness", written.toString());

    assertThat(fields(written)).as("%s", stored).containsAll(fields(stored));
  }

  private static void assertStillWritten(Release release, String name) throws IOException {
    Path stored = release.run(name);
    Path written = Release.onlyRun(today, name);
    try (Stream<Path> files = Files.walk(stored)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Set<String> promised = fields(file);
        if (release == Release.FIRST) {
          promised.removeAll(CHANGED_BY_SECOND.getOrDefault("" + file.getFileName(), Set.of()));
        }
        promised.removeAll(fields(written.resolve(stored.relativize(file))));
        assertThat(promised).as("the fields of %s that are no longer written", file).isEmpty();
      }
    }
  }

  /** Returns each field of a file as {@code /seed}, and unless null as {@code /seed: whole}. */
  static Set<String> fields(Path file) throws IOException {
    Set<String> fields = new TreeSet<>();
    if (file.toString().endsWith(".yml")) {
      Load yaml = new Load(LoadSettings.builder().build());
      collect("", JSON.valueToTree(yaml.loadFromString(Files.readString(file))), fields);
    } else {
      try (MappingIterator<JsonNode> lines =
          JSON.readerFor(JsonNode.class).readValues(file.toFile())) {
        lines.forEachRemaining(line -> collect("", line, fields));
      }
    }
    assertThat(fields).as("%s", file).isNotEmpty();
    return fields;
  }

  private static void collect(String path, JsonNode value, Set<String> fields) {
    fields.add(path);
    if (!value.isNull()) {
      fields.add(path + ": " + type(value));
    }
    if (value.isArray()) {
      value.forEach(element -> collect(path + "/*", element, fields));
    }
    value
        .properties()
        .forEach(each -> collect(path + "/" + each.getKey(), each.getValue(), fields));
  }

  private static String type(JsonNode value) {
    return switch (value.getNodeType()) {
      case NUMBER -> value.isIntegralNumber() ? "whole" : "decimal";
      case ARRAY -> "array";
      case OBJECT -> "object";
      case BOOLEAN -> "boolean";
      default -> "text";
    };
  }
}
