package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.report.Availability;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.runner.SimulatedTrial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults that do nothing make no trial valid. */
class IdleFaultsTests {
  @TempDir Path store;

  private Trial trial() {
    return Trial.named("idle")
        .target(new PaxosTarget())
        .on(Environments.sim())
        .nodes(3)
        .rate(10)
        .timeLimit(Duration.ofSeconds(5))
        .seed(1)
        .store(store);
  }

  @Test
  void a_trial_that_ends_before_its_first_fault_is_unknown() throws Exception {
    Trial late = trial().interval(Duration.ofMinutes(1));

    assertThat(late.run().verdict().reason()).startsWith("No fault began");
    assertThat(SimulatedTrial.of(late.plan()).verdict().status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(late.nemesis("none").run().verdict().status()).isEqualTo(Verdict.Status.VALID);
  }

  @Test
  void by_default_a_fault_begins_also_in_a_very_short_trial() throws Exception {
    for (long seed = 1; seed <= 8; seed++) {
      assertThat(faults(trial().timeLimit(Duration.ofMillis(800)).seed(seed))).isNotEmpty();
    }
  }

  @Test
  void a_trial_whose_faults_all_fail_is_unknown() throws Exception {
    Verdict verdict = trial().nemesis("none", new KillOfNobody()).run().verdict();

    assertThat(verdict.status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict.reason())
        .isEqualTo(
            "No fault was seen to take effect. The first, miss (n9) was refused: nothing was"
                + " changed: the cluster has no node n9.");
  }

  @Test
  void a_single_node_has_no_links_to_cut_or_impair() throws Exception {
    for (String nemesis : List.of("partition", "loss,delay", "kill@1s+1s,partition:one@1s+1s")) {
      assertThatThrownBy(() -> trial().nodes(1).nemesis(nemesis).run())
          .hasMessageContaining("needs links between nodes");
    }
    assertThat(faults(trial().nodes(1).timeLimit(Duration.ofMinutes(1))))
        .extracting(FaultWindow::fault)
        .containsOnly("kill", "pause");
    assertThat(trial().nodes(1).nemesis("kill,loss").run().remarks())
        .contains("there is one node, so these faults of links were left out: loss");
  }

  @Test
  void a_pause_hits_a_node_that_runs() throws Exception {
    for (long seed = 1; seed <= 10; seed++) {
      Trial amid = trial().nemesis("kill:one@1s+3s,pause:one@2s+1s").seed(seed);

      assertThat(faults(amid)).hasSize(2).allMatch(fault -> fault.installing().installed());
    }
  }

  @Test
  void a_pause_while_all_nodes_are_down_is_reported_as_not_injected() throws Exception {
    FaultWindow pause = faults(trial().nemesis("kill:all@1s+3s,pause:one@2s+1s")).get(1);

    assertThat(pause.fault()).isEqualTo("pause");
    assertThat(pause.installing().installed()).isFalse();
  }

  @Test
  void a_kill_while_all_nodes_are_down_is_reported_as_not_injected() throws Exception {
    List<FaultWindow> kills = faults(trial().nemesis("power:all@1s+3s,kill:one@2s+1s"));

    assertThat(kills)
        .extracting(kill -> kill.installing().installed())
        .containsExactly(true, false);
  }

  @Test
  void what_could_not_be_observed_is_no_failure() throws Exception {
    assertThat(faults(trial().nemesis("kill:one@1s+3s,disk:slow@2s+1s")))
        .hasSize(2)
        .allMatch(fault -> fault.installing().installed() || fault.installing().unobserved());
    assertThat(faults(trial().nemesis("kill:all@1s+3s,disk:slow@2s+1s")).get(1).installing())
        .matches(evidence -> evidence.unobserved());
  }

  private static List<FaultWindow> faults(Trial trial) throws TrialException {
    return Availability.of(SimulatedTrial.of(trial.plan()).history()).faults().stream()
        .map(each -> each.fault())
        .toList();
  }

  private static final class KillOfNobody implements Fault, FaultInjection {
    @Override
    public String family() {
      return "miss";
    }

    @Override
    public String description() {
      return "kill a node that does not exist";
    }

    @Override
    public Set<Capability> needs() {
      return Set.of(Capability.KILL);
    }

    @Override
    public FaultInjection choose(FaultContext context, RandomGenerator random) {
      return this;
    }

    @Override
    public String what() {
      return "n9";
    }

    @Override
    public Map<String, Object> details() {
      return Map.of();
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return cluster.kill(Set.of("n9"));
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return cluster.start(Set.of("n9"));
    }
  }
}
