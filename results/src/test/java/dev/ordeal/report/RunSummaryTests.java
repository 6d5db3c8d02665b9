package dev.ordeal.report;

import static dev.ordeal.history.text.Json.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.report.page.SampleRuns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RunSummaryTests {
  @TempDir private Path directory;

  @Test
  void summarizes_a_run_as_its_history_does() throws IOException {
    RunDirectory run = SampleRuns.valid(store());
    HtmlReport.write(run);

    RunSummary summary = RunSummary.read(run);

    assertThat(summary.id()).isEqualTo("register-valid/20261123T015254.123Z");
    assertThat(summary.state()).isEqualTo(RunState.VALID);
    assertThat(summary.reason()).startsWith("Every one of the 11,842 operations");
    assertThat(summary.target()).isEqualTo("paxos");
    assertThat(summary.environment()).isEqualTo("local");
    assertThat(summary.workload()).isEqualTo("register");
    assertThat(summary.nemesis()).isEqualTo("partition,kill,pause");
    assertThat(summary.seed()).isEqualTo("42");
    assertThat(summary.checkerMillis()).isEqualTo(OptionalLong.of(83));
    assertThat(summary.problems()).isEmpty();
    Availability availability = Availability.of(RecordedHistory.read(run.history(), event -> {}));
    RunFigures figures = summary.figures().orElseThrow();
    assertThat(figures.all()).isEqualTo(availability.all());
    assertThat(figures.underFaults()).isEqualTo(availability.underFaults());
    assertThat(figures.faults()).isEqualTo(SampleHistory.STRIKES.size());
    assertThat(figures.recoverySeconds()).isEqualTo(availability.slowestRecoverySeconds());
    assertThat(figures.latencyMedianSeconds().orElseThrow())
        .isPositive()
        .isLessThan(figures.latency99Seconds().orElseThrow());
  }

  @Test
  void keeps_an_infinite_recovery() throws IOException {
    OperationCounts tally = new OperationCounts(1, 2, 3, 4, 5);
    RunFigures never =
        new RunFigures(
            tally,
            tally,
            tally,
            1,
            1,
            OptionalDouble.of(Double.POSITIVE_INFINITY),
            OptionalDouble.empty(),
            OptionalDouble.empty());

    assertThat(RunFigures.of(JSON.readTree(never.json()))).isEqualTo(never);
  }

  @Test
  void does_not_accept_a_truncated_verdict() throws IOException {
    RunDirectory run = SampleRuns.invalid(store());
    String whole = Files.readString(run.verdict()).strip();
    for (int length = 0; length < whole.length(); length += 7) {
      Files.writeString(run.verdict(), whole.substring(0, length));

      RunSummary summary = RunSummary.read(run);

      assertThat(summary.state()).as("the first %d characters", length).isEqualTo(RunState.DAMAGED);
      assertThat(summary.problems()).isNotEmpty();
    }
    Files.writeString(run.verdict(), whole);
    assertThat(RunSummary.read(run).state()).isEqualTo(RunState.INVALID);
  }

  @Test
  void no_damaged_file_makes_it_throw() throws IOException {
    RunDirectory run = SampleRuns.hostile(store());
    HtmlReport.write(run);
    Random random = new Random(7);
    for (Path file : List.of(run.trial(), run.verdict(), run.figures())) {
      byte[] whole = Files.readAllBytes(file);
      for (int i = 0; i < 80; i++) {
        byte[] changed = whole.clone();
        for (int change = 0; change <= random.nextInt(4); change++) {
          changed[random.nextInt(changed.length)] = (byte) random.nextInt();
        }
        Files.write(file, changed);

        assertThat(RunSummary.read(run).state()).isNotNull();
        assertThat(RunConfiguration.read(run).facts()).isNotNull();
      }
      Files.write(file, whole);
    }
  }

  @Test
  void distinguishes_a_missing_verdict_from_a_damaged_one() throws IOException {
    RunDirectory run = SampleRuns.valid(store());
    Files.delete(run.verdict());

    assertThat(RunSummary.read(run).state()).isEqualTo(RunState.NO_VERDICT);
    assertThat(RunSummary.read(run).lastWritten()).isPresent();

    Files.writeString(run.verdict(), "{\"verdict\":\"splendid\"}");
    assertThat(RunSummary.read(run).state()).isEqualTo(RunState.DAMAGED);
    assertThat(RunSummary.read(run).problems())
        .containsExactly("verdict.json contains no verdict.");
    Files.delete(run.verdict());
    Files.delete(run.trial());
    assertThat(RunSummary.read(run).state()).isEqualTo(RunState.DAMAGED);
    assertThat(RunSummary.read(run).problems()).containsExactly("trial.json does not exist.");
  }

  @Test
  void follows_no_link_out_of_the_run() throws IOException {
    RunDirectory run = SampleRuns.valid(store());
    Path elsewhere = directory.resolve("elsewhere.json");
    Files.writeString(elsewhere, "{\"verdict\":\"valid\",\"reason\":\"a secret\"}");
    Files.delete(run.verdict());
    Files.createSymbolicLink(run.verdict(), elsewhere);

    RunSummary summary = RunSummary.read(run);

    assertThat(summary.state()).isEqualTo(RunState.DAMAGED);
    assertThat(summary.reason()).isEmpty();
  }

  @Test
  @Timeout(20)
  void does_not_open_pipes() throws Exception {
    RunDirectory run = SampleRuns.valid(store());
    Files.delete(run.trial());
    Process mkfifo = new ProcessBuilder("mkfifo", run.trial().toString()).start();
    assertThat(mkfifo.waitFor(10, TimeUnit.SECONDS)).isTrue();
    assertThat(mkfifo.exitValue()).isZero();

    assertThat(RunSummary.read(run).problems())
        .containsExactly("cannot read trial.json: it is not a regular file.");
  }

  @Test
  void names_the_settings() throws IOException {
    RunConfiguration plan = RunConfiguration.read(SampleRuns.valid(store()));

    assertThat(plan.facts())
        .containsEntry("Workload", "register")
        .containsEntry("Workload: values", "5")
        .containsEntry("Duration", "60 s")
        .containsEntry("Nodes", "n1, n2, n3, n4, n5");
    assertThat(plan.problems()).isEmpty();
  }

  @Test
  void finds_runs_by_name_and_nothing_by_other_names() throws IOException {
    RunDirectory run = store().create("a", Instant.parse("2026-11-23T01:52:54.123Z"));
    Files.write(directory.resolve("runs/file"), "x".getBytes(StandardCharsets.UTF_8));
    Files.createSymbolicLink(directory.resolve("runs/linked"), directory.resolve("runs/a"));

    assertThat(store().find("a", "20261123T015254.123Z")).contains(run);
    for (String name : List.of("..", ".", "", "latest", "linked", "file", "a/..", "/", "b", "\0")) {
      assertThat(store().find(name, "20261123T015254.123Z")).as(name).isEmpty();
    }
    for (String time :
        List.of("latest", "..", "", "20261123T015254.124Z", "20261123T015254.123Z/")) {
      assertThat(store().find("a", time)).as(time).isEmpty();
    }
  }

  private RunStore store() {
    return new RunStore(directory.resolve("runs"));
  }

  @Test
  @SuppressWarnings("try")
  void knows_a_running_trial_from_an_interrupted_one() throws IOException {
    RunDirectory run = store().create("running", Instant.EPOCH);
    run.write(run.trial(), "{}");

    try (RunLock lock = RunLock.on(run)) {
      // A process that this one has started marks the run as well.
      try (RunLock inner = RunLock.on(run)) {
        assertThat(RunSummary.read(run).state()).isEqualTo(RunState.RUNNING);
      }
      assertThat(RunSummary.read(run).state()).isEqualTo(RunState.RUNNING);
    }
    assertThat(RunSummary.read(run).state()).isEqualTo(RunState.NO_VERDICT);
    assertThat(run.path()).isDirectoryNotContaining("glob:**running");

    // A harness that was killed leaves the file behind, but not the lock.
    Files.createFile(run.path().resolve(".running"));
    assertThat(RunSummary.read(run).state()).isEqualTo(RunState.NO_VERDICT);
  }
}
