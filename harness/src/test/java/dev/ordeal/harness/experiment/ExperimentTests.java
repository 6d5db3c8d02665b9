package dev.ordeal.harness.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.TrialException;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class ExperimentTests {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/releases/3eb57d82/store/experiments/leader-loss/20261226T041617.910Z/experiment.json",
        "/releases/e7b52026/store/experiments/leader-loss/20261226T041941.905Z/experiment.json"
      })
  void a_file_of_a_release_is_written_as_it_was_read(String name) throws IOException {
    String text;
    try (InputStream file = getClass().getResourceAsStream(name)) {
      text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }

    ExperimentRecord record = ExperimentRecord.read(text);

    assertThat(record.outcome()).isEqualTo(ConditionResult.Outcome.FAILED);
    assertThat(record.conditions().get(0).outcome()).isEqualTo(ConditionResult.Outcome.PASSED);
    assertThat(record.repetitions().get(0).metrics()).containsEntry("ok-rate-outside-faults", 1.0);
    JsonMapper json = JsonMapper.builder().build();
    assertThat(json.readTree(record.json())).isEqualTo(json.readTree(text));
  }

  @Test
  @Tag("commands")
  void each_trial_is_compared_with_one_of_the_control_group() throws Exception {
    Path yaml =
        Files.writeString(
            directory.resolve("experiment.yml"),
            """
            name: compared
            hypothesis: Losing the leader costs little.
            environment: sim
            repetitions: 3
            trial: {time-limit: 5s}
            schedule: [{at: 1s, fault: "kill:leader", for: 2s}]
            control: {schedule: []}
            steady-state:
              ok-rate: {at-most: 50%, in: difference}
              latency-p99: {at-most: 10s}
            """);

    ExperimentResult result =
        Experiment.run(
            ExperimentFile.read(yaml),
            Registry.load(),
            new Experiment.Options(directory.resolve("store"), 7, "again"),
            new Experiment.Listener() {
              @Override
              public void begins(ExperimentFile file, String faults, Path path) {}

              @Override
              public void ended(Repetition repetition) {}
            });

    assertThat(result.outcome()).isEqualTo(ConditionResult.Outcome.PASSED);
    assertThat(result.repetitions())
        .allSatisfy(each -> {
          Repetition control = each.control().orElseThrow();
          assertThat(control.seed()).isEqualTo(each.seed());
          assertThat(control.metrics().get("ok-rate")).isGreaterThan(each.metrics().get("ok-rate"));
        });
    assertThat(result.control()).isEqualTo("nemesis none");
    assertThat(result.conditions().get(2).why()).contains("; control group: mean ");
    assertThat(result.directory().path().resolve("index.html"))
        .content(StandardCharsets.UTF_8)
        .contains("Control of 3", "○ control group");
    assertThat(directory.resolve("store/compared-control/latest/report.html")).exists();
  }

  @Test
  void one_that_is_ended_early_leaves_what_it_had_and_does_not_call_it_held() throws Exception {
    Path yaml =
        Files.writeString(
            directory.resolve("experiment.yml"),
            """
            name: ended
            hypothesis: Most is answered.
            environment: sim
            repetitions: 4
            trial: {time-limit: 2s}
            schedule: []
            steady-state:
              answered-rate: {at-least: 50%}
            """);
    Experiment.Listener ending =
        new Experiment.Listener() {
          @Override
          public void begins(ExperimentFile file, String faults, Path path) {}

          @Override
          public void ended(Repetition repetition) {
            if (repetition.number() == 2) {
              Thread.currentThread().interrupt();
            }
          }
        };

    assertThatThrownBy(() ->
            Experiment.run(
                ExperimentFile.read(yaml),
                Registry.load(),
                new Experiment.Options(directory.resolve("store"), 7, "again"),
                ending))
        .isInstanceOfSatisfying(
            TrialException.class,
            e -> assertThat(e.kind()).isEqualTo(TrialException.Kind.INTERRUPTED));

    assertThat(Thread.interrupted()).isTrue();
    Path left = directory.resolve("store/experiments/ended/latest");
    assertThat(left.resolve("index.html"))
        .content(StandardCharsets.UTF_8)
        .contains(">Unknown<")
        .contains("only 2 of 4 repetitions were run");
    assertThat(left.resolve("experiment.json"))
        .content(StandardCharsets.UTF_8)
        .contains("\"outcome\" : \"unknown\"");
  }
}
