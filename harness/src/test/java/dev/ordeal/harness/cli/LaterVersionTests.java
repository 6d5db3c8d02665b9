package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.experiment.ExperimentFile;
import dev.ordeal.harness.experiment.PastExperiment;
import dev.ordeal.harness.nightly.PastNight;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunSummary;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.search.explorer.SeedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the files of the last release a later version, or none. */
class LaterVersionTests {
  private static final String REFUSAL =
      " version 2 is from a later Ordeal; this build reads version 1";

  @TempDir private Path directory;
  private Path store;

  @BeforeEach
  void copy() throws IOException {
    store = Release.SECOND.copyTo(directory);
  }

  /** In the tables, {@code ~} begins a file, and {@code *} is the timestamp of a run. */
  private Path file(String name) throws IOException {
    String[] parts = name.substring(1).split("/\\*/?", -1);
    return parts.length == 1
        ? directory.resolve(parts[0])
        : Release.onlyRun(directory, parts[0]).resolve(parts[1]);
  }

  private Result run(String command) throws IOException {
    String[] words = command.split(" ", -1);
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].startsWith("~") ? file(words[i]).toString() : words[i];
    }
    return Result.of(words);
  }

  /** Replaces a file with one of version 2 in which nothing else is as it was. */
  private Path later(String name, String format) throws IOException {
    Path file = file(name);
    String text =
        switch (format) {
          case "witness" -> "{\"keys\": 7, \"format\": \"ordeal-witness-2\"}";
          case "transaction witness" -> "{\"holds\": 7, \"format\": \"ordeal-transactions-2\"}";
          case "benchmark result" -> "{\"machine\": [], \"format\": 2}";
          case "scenario", "search corpus" -> "novelty\nversion 2\n";
          default -> "{\"novelty\": {\"version\": 1}, \"seed\": [], \"version\": 2}"; // Also YAML.
        };
    return Files.writeString(file, text);
  }

  private Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path each : all.toList()) {
        contents.put(each, Files.isRegularFile(each) ? Files.readString(each) : "");
      }
    }
    return contents;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run store | ~store/valid/*/trial.json | check ~store/valid/*
          run store | ~store/valid/*/trial.json | check ~store/valid/*/history.jsonl
          run store | ~store/valid/*/figures.json | check ~store/valid/*
          run store | ~store/valid/*/trial.json | report ~store/valid/*
          run store | ~store/valid/*/trial.json | verify ~store/valid/* ~valid.witness.json
          run store | ~store/valid/*/trial.json | verify ~store/valid/*/history.jsonl ~invalid.witness.json
          run store | ~store/valid/*/trial.json | replay ~store/valid/* --store ~store
          run store | ~store/nights/trial.json | check ~store/nights
          witness | ~valid.witness.json | verify ~store/valid/* ~valid.witness.json
          witness | ~valid.witness.json | check ~store/valid/* --witness ~valid.witness.json
          transaction witness | ~skew.witness.json | verify ~skew.jsonl ~skew.witness.json
          scenario | ~shrunk.scenario | replay ~shrunk.scenario --store ~store
          search corpus | ~corpus/paxos.txt | explore --seeds 1 --corpus ~corpus --store ~store
          night | ~night.yml | nightly ~night.yml --store ~store
          night | ~store/nights/small/regressions.yml | nightly ~night.yml --store ~store
          night | ~store/nights/small/*/night.json | nightly ~night.yml --store ~store
          night | ~store/nights/small/*/night.json | nightly ~night.yml --merge ~ --store ~merged
          night | ~store/nights/small/*/regressions.yml | nightly ~night.yml --merge ~ --store ~merged
          night | ~store/nights/small/regressions.yml | nightly ~night.yml --merge ~ --store ~store
          target file | ~target.yml | test --target ~target.yml --store ~store
          experiment | ~experiment.yml | experiment ~experiment.yml --store ~store
          benchmark result | ~store/bench/* | bench --trend --store ~store
          benchmark result | ~store/bench/* | bench --quick Codec --store ~store
          """)
  void a_command_refuses_a_later_file_by_name_and_changes_nothing(
      String format, String name, String command) throws IOException {
    Path file = later(name, format);
    Map<Path, String> before = contents();

    Result result = run(command);

    assertThat(result.err())
        .hasLineCount(1)
        .contains(file.getFileName().toString())
        .endsWith(": " + format + REFUSAL + "\n");
    assertThat(result.exitCode()).isEqualTo(254);
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void the_library_does_not_overwrite_a_later_file() throws IOException {
    later("~store/valid/*/trial.json", "run store");
    SeedFile seeds = new SeedFile(later("~corpus/paxos.txt", "search corpus"), "replay");
    RunDirectory run = RunDirectory.open(file("~store/valid/*"));
    Map<Path, String> before = contents();

    assertThatThrownBy(() -> HtmlReport.write(run)).isInstanceOf(LaterVersionException.class);
    assertThatThrownBy(() -> seeds.write(List.of())).isInstanceOf(LaterVersionException.class);
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void lists_give_the_reason_why_a_later_night_or_experiment_is_unreadable() throws IOException {
    later("~store/nights/small/*/night.json", "night");
    later("~store/experiments/leader-loss/*/experiment.json", "experiment");

    assertThat(PastNight.list(store).get(0).trouble().orElseThrow())
        .endsWith("night.json: night" + REFUSAL);
    assertThat(PastExperiment.list(store).get(0).trouble().orElseThrow())
        .endsWith("experiment.json: experiment" + REFUSAL);
  }

  @Test
  void another_history_beside_a_later_plan_is_checked() throws IOException {
    later("~trial.json", "run store");

    assertThat(run("check --checker transactions ~skew.jsonl").out()).contains("Write skew");
  }

  @Test
  void a_file_without_a_version_is_version_1() throws IOException {
    try (Stream<Path> all = Files.walk(store)) {
      for (Path each : all.filter(file -> file.toString().endsWith(".json")).toList()) {
        Files.writeString(
            each, Files.readString(each).replaceFirst("\"(version|format)\" : 1,", ""));
      }
    }

    assertThat(file("~store/valid/*/trial.json")).content(UTF_8).doesNotContain("\"version\"");
    assertThat(RunSummary.read(RunDirectory.open(file("~store/valid/*"))).problems()).isEmpty();
    assertThat(PastNight.list(store).get(0).counts()).hasSize(2);
    assertThat(PastExperiment.list(store).get(0).repetitions()).isEqualTo(2);
    assertThat(run("bench --trend --store ~store").out()).contains("5 377 419");
  }

  @Test
  void a_file_that_users_write_may_give_version_1() throws IOException {
    for (String name :
        List.of("~night.yml", "~experiment.yml", "~store/nights/small/regressions.yml")) {
      Files.writeString(file(name), "version: 1\n" + Files.readString(file(name)));
    }
    for (String name : List.of("~shrunk.scenario", "~corpus/paxos.txt")) {
      Files.writeString(file(name), "version 1\n" + Files.readString(file(name)));
    }

    assertThat(run("nightly ~night.yml --dry-run --store ~store").out()).startsWith("regression: ");
    assertThat(ExperimentFile.read(file("~experiment.yml")).repetitions()).isEqualTo(2);
    assertThat(run("replay ~shrunk.scenario --store ~store").out()).contains("failed as expected");
    assertThat(new SeedFile(file("~corpus/paxos.txt"), "replay").read()).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "~night.yml | version: new | nightly | 1:10: expected a whole number from 1 to 1",
        "~shrunk.scenario | version 0 | replay | line 1: expected a version such as 1, found '0'",
        "~shrunk.scenario | version 99999999999999999999 | replay | is from a later Ordeal"
      })
  void a_version_that_cannot_be_is_refused(String name, String line, String command, String problem)
      throws IOException {
    Files.writeString(file(name), line + "\n" + Files.readString(file(name)));

    Result result = run(command + " " + name + " --store ~store");

    assertThat(result.err()).contains(problem);
    assertThat(result.exitCode()).isEqualTo(254);
  }
}
