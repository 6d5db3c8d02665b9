package dev.ordeal.target.etcd;

import static dev.ordeal.harness.Environments.docker;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static dev.ordeal.workload.Workloads.register;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.junit.OrdealTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.workload.RegisterTxnWorkload;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

@Tag("systems")
class EtcdTargetTests {

  @OrdealTrial
  @Tag("nightly")
  void stays_linearizable_when_its_leader_is_killed_and_cut_off(Trial trial) throws Exception {
    requireDocker();

    TrialResult result =
        trial
            .target(new EtcdTarget())
            .on(docker())
            .nodes(3)
            .workload(register())
            .nemesis("partition:leader@3s+3s,kill:leader@9s+3s")
            .timeLimit(Duration.ofSeconds(15))
            .run();

    assertThat(result)
        .isLinearizable()
        .history()
        .hasAtLeastOperations(200)
        .hasFault("kill")
        .hasFault("partition");
    assertThat(result.run().events()).content(UTF_8).contains("\"version\":\"3.");
  }

  @Tag("nightly")
  @OrdealTrial
  void a_leader_leaves_and_joins_again_without_its_data(Trial trial) throws Exception {
    requireDocker();

    TrialResult result =
        trial
            .target(new EtcdTarget())
            .on(docker())
            .nodes(3)
            .workload(register())
            .nemesis("leave:leader@1s+2s")
            .timeLimit(Duration.ofSeconds(5))
            .run();

    assertThat(result).isLinearizable().history().hasFault("leave").hasOnlyObservedFaults();
  }

  /** As etcd reports its revisions, the order of all writes is known, also of blind ones. */
  @Tag("nightly")
  @OrdealTrial
  void transactions_stay_strict_serializable_when_the_leader_is_cut_off(Trial trial)
      throws Exception {
    requireDocker();
    RegisterTxnWorkload plan = new RegisterTxnWorkload();

    TrialResult result =
        trial
            .target(new EtcdTarget())
            .on(docker())
            .nodes(3)
            .workload(
                plan.with(
                    plan.settings().parse("blind", "true").parse("level", "strict-serializable")))
            .nemesis("partition:leader")
            .timeLimit(Duration.ofSeconds(8))
            .run();

    assertThat(result.verdict().status())
        .as(result.verdict().reason())
        .isEqualTo(Verdict.Status.VALID);
    assertThat(result).history().hasAtLeastOperations(50).hasFault("partition");
  }

  private static void requireDocker() {
    Needs.check(
        Prerequisite.DOCKER, EnvironmentException.class, () -> docker().check(new EtcdTarget()));
  }
}
