package org.example.h2;

import static dev.ordeal.harness.Environments.local;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static dev.ordeal.workload.Workloads.register;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.junit.OrdealTrial;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The example of a Java server from Maven Central in the docs. */
@Tag("junit")
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the environment local needs Linux")
class H2Tests {
  private static TrialResult killed(Trial trial, H2Target target) throws Exception {
    return trial
        .target(target)
        .on(local())
        .workload(register())
        .nemesis("kill")
        .timeLimit(Duration.ofSeconds(10))
        .run();
  }

  @OrdealTrial(verdict = Verdict.Status.INVALID)
  void a_killed_server_loses_writes_that_it_had_confirmed(Trial trial) throws Exception {
    assertThat(killed(trial, new H2Target(500))).isNotLinearizable();
  }

  @OrdealTrial
  void without_a_write_delay_it_loses_nothing(Trial trial) throws Exception {
    assertThat(killed(trial, new H2Target(0))).isLinearizable();
  }
}
