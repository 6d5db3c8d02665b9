package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.report.Availability;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk fault of a walk is installed only if a call has met it. */
class DiskEvidenceTests {
  @ParameterizedTest
  @ValueSource(
      strings = {"fill-disk n1\nback n1", "fail-fsync n1\nback n1", "slow-disk n1 1s\nfast"})
  void one_that_no_call_met_is_unobserved(String faultAndEnd) throws Exception {
    assertThat(statuses(run("kill n1", "write n2", faultAndEnd))).containsExactly("unobserved");
  }

  @ParameterizedTest
  @ValueSource(strings = {"fill-disk n1", "fail-fsync n1", "slow-disk n1 0.2s"})
  void one_that_a_write_met_is_installed(String fault) throws Exception {
    SimulatedTrial run = run(fault, "write n2", "wait 1s");

    assertThat(statuses(run)).containsExactly("installed");
    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void a_trial_whose_only_fault_was_never_met_is_unknown() throws Exception {
    Verdict verdict = run("write n2", "wait 1s", "slow-disk n1 1s", "fast").verdict();

    assertThat(verdict.status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict.reason()).contains("No fault was seen to take effect");
  }

  private static SimulatedTrial run(String... steps) throws Exception {
    String text = "target paxos\nnodes 3\n" + String.join("\n", steps);
    try (TrialSimulator simulator = new TrialSimulator()) {
      return ScenarioTrial.run(
          ScenarioReader.read(text, Registry.load(), new SimEnvironment()), simulator);
    }
  }

  private static List<String> statuses(SimulatedTrial run) {
    return Availability.of(run.history()).faults().stream()
        .filter(each -> each.fault().fault().equals("disk"))
        .map(each -> each.fault().installing().status())
        .toList();
  }
}
