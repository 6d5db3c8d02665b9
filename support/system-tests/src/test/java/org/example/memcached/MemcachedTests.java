package org.example.memcached;

import static dev.ordeal.harness.Environments.docker;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static dev.ordeal.workload.Workloads.register;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.junit.OrdealTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The example of a server from a Debian package in the docs. */
@Tag("systems")
class MemcachedTests {
  @BeforeAll
  static void needsAnEngine() {
    Needs.check(
        Prerequisite.DOCKER,
        EnvironmentException.class,
        () -> docker().check(new MemcachedTarget()));
  }

  private static TrialResult run(Trial trial, String nemesis) throws Exception {
    return trial
        .target(new MemcachedTarget())
        .on(docker())
        .workload(register())
        .nemesis(nemesis)
        .timeLimit(Duration.ofSeconds(8))
        .run();
  }

  @Tag("nightly")
  @OrdealTrial
  void is_linearizable_while_it_runs(Trial trial) throws Exception {
    assertThat(run(trial, "pause")).isLinearizable();
  }

  @OrdealTrial(verdict = Verdict.Status.INVALID)
  void forgets_everything_when_it_is_killed(Trial trial) throws Exception {
    assertThat(run(trial, "kill")).isNotLinearizable();
  }
}
