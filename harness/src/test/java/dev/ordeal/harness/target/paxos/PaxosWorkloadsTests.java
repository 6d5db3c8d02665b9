package dev.ordeal.harness.target.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.report.Availability;
import dev.ordeal.testing.Rounds;
import dev.ordeal.workload.AppendTxnWorkload;
import dev.ordeal.workload.BankTxnWorkload;
import dev.ordeal.workload.BankWorkload;
import dev.ordeal.workload.RegisterTxnWorkload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.Workloads;
import dev.ordeal.workload.WriteSkewWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The nodes execute the operations of these workloads themselves. */
@Tag("store")
class PaxosWorkloadsTests {
  @TempDir private Path store;

  static Stream<WorkloadPlan> objects() {
    return Stream.of(
        Workloads.set(),
        Workloads.counter(),
        Workloads.queue(),
        Workloads.lock(),
        Workloads.append());
  }

  static Stream<WorkloadPlan> transactions() {
    return Stream.of(
        new AppendTxnWorkload(),
        new RegisterTxnWorkload(),
        new WriteSkewWorkload(),
        new BankTxnWorkload(),
        new BankWorkload());
  }

  @ParameterizedTest
  @MethodSource("transactions")
  void transactions_keep_their_promise_while_nodes_fail(WorkloadPlan workload) throws Exception {
    boolean hasLevel = !workload.name().equals("bank");
    WorkloadPlan strict =
        hasLevel
            ? workload.with(workload.settings().parse("level", "strict-serializable"))
            : workload;
    for (TrialResult result : run(strict)) {
      assertThat(result.verdict().status())
          .as(result.verdict().reason())
          .isEqualTo(Verdict.Status.VALID);
      assertThat(Availability.of(result.history()).all().ok()).isGreaterThan(300);
    }
  }

  @ParameterizedTest
  @MethodSource("objects")
  void objects_keep_their_promise_while_nodes_fail(WorkloadPlan workload) throws Exception {
    // A dequeue without an answer may have taken an element, so a queue can stay unknown.
    assertThat(run(workload))
        .extracting(each -> each.verdict().status())
        .doesNotContain(Verdict.Status.INVALID);
  }

  private List<TrialResult> run(WorkloadPlan workload) throws Exception {
    assertThat(new PaxosTarget().functions()).containsAll(workload.draw(1).functions());
    List<TrialResult> results = new ArrayList<>();
    for (long seed = 1; seed <= Rounds.of(1, 2); seed++) {
      results.add(
          Trial.run(
              Trial.named("objects")
                  .target(new PaxosTarget())
                  .on(new SimEnvironment())
                  .workload(workload)
                  .nemesis("kill,partition,pause,loss")
                  .interval(Duration.ofSeconds(1))
                  .timeLimit(Duration.ofSeconds(10))
                  .seed(seed)
                  .store(store)
                  .plan(),
              TrialListener.NONE));
    }
    return results;
  }
}
