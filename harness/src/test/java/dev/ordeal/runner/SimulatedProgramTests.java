package dev.ordeal.runner;

import static dev.ordeal.harness.Environments.sim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.report.Availability;
import dev.ordeal.runner.http.HttpTarget;
import dev.ordeal.runner.http.LeakingTarget;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials of Java programs in the simulation, from a JVM that cannot simulate them. */
@Tag("java")
class SimulatedProgramTests {
  @TempDir private Path store;

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @Test
  void another_jvm_runs_the_trial_and_its_result_comes_back() throws Exception {
    TrialPlan plan = plan("kill").change().timeLimit(Duration.ofSeconds(Rounds.of(5, 10))).plan();
    TrialResult first = Trial.run(plan, TrialListener.NONE);
    TrialResult second = Trial.run(plan, TrialListener.NONE);

    assertThat(first.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(first.history().events()).hasSizeGreaterThan(50);
    assertThat(first.run().report()).isRegularFile();
    assertThat(first.run().nodes().resolve("n1")).isDirectory();
    assertThat(first.trace()).isPresent().isEqualTo(second.trace());
  }

  @Test
  void the_usual_faults_were_there_and_are_gone() throws Exception {
    each_fault_was_there_and_is_gone("partition delay kill disk:slow");
  }

  /** Four faults in a row share a trial, because the start of its JVM takes most of the time. */
  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"loss pause power disk:full", "clock:jump clock:wall disk:eio wipe"})
  void each_fault_was_there_and_is_gone(String names) throws Exception {
    List<String> faults = List.of(names.split(" "));
    String schedule =
        IntStream.range(0, faults.size())
            .mapToObj(i -> "%s@%ds+2s".formatted(faults.get(i), 1 + 5 * i))
            .collect(Collectors.joining(","));
    TrialPlan plan =
        plan("none").change().nemesis(schedule).timeLimit(Duration.ofSeconds(20)).plan();

    TrialResult result = Trial.run(plan, TrialListener.NONE);

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(Availability.of(result.history()).faults())
        .hasSameSizeAs(faults)
        .map(each -> each.fault())
        .allSatisfy(seen -> assertThat(seen.installing().installed()).as("%s", seen).isTrue())
        .allSatisfy(seen -> assertThat(seen.healing().installed()).as("%s", seen).isTrue());
  }

  @Test
  void json_over_http_serves_as_a_client() throws Exception {
    TrialPlan plan =
        plan("pause@1s+1s")
            .change()
            .target(new HttpTarget())
            .timeLimit(Duration.ofSeconds(4))
            .nodes(1)
            .plan();

    TrialResult result = Trial.run(plan, TrialListener.NONE);

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(result.history().events()).hasSizeGreaterThan(50);
  }

  @Test
  void twice_fails_a_valid_trial_that_its_seed_does_not_repeat() throws IOException {
    TrialPlan plan =
        plan("none")
            .change()
            .target(new LeakingTarget())
            .nodes(1)
            .timeLimit(Duration.ofSeconds(1))
            .environmentSettings(Map.of("twice", true))
            .plan();

    assertThatThrownBy(() -> Trial.run(plan, TrialListener.NONE))
        .isInstanceOf(TrialException.class)
        .hasMessageStartingWith("not repeatable from its seed: a second run parted at step");
    Path run = store.resolve("program/latest");
    assertThat(Files.readAllLines(run.resolve("steps-1.txt")))
        .isNotEmpty()
        .isNotEqualTo(Files.readAllLines(run.resolve("steps-2.txt")));
  }

  @Test
  void given_operations_and_faults_are_refused() {
    TrialPlan plan = plan("none");

    assertThatThrownBy(() -> Trial.run(plan, TrialScript.of(plan), TrialListener.NONE))
        .isInstanceOf(TrialException.class)
        .hasMessageContaining("only by ./ordeal replay");
  }

  private TrialPlan plan(String nemesis) {
    return Trial.named("program")
        .target(new PaxosTarget().with(Map.of("simulate", "program")))
        .on(sim())
        .nodes(3)
        .nemesis(nemesis)
        .interval(Duration.ofSeconds(2))
        .timeLimit(Duration.ofSeconds(10))
        .rate(20)
        .seed(1)
        .store(store)
        .plan();
  }
}
