package dev.ordeal.environments.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.harness.target.SimulatedHost;
import dev.ordeal.harness.target.SimulatedNode;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Violation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Missing liveness is a violation only when the time for recovery is over. */
class LivenessCheckTests {
  private static final Violation MISSING =
      new Violation("L1", "there is a leader", "there is none");

  /** Violates an invariant until it has been checked this often. */
  private static final class RecoveringTarget implements SimulatedTarget {
    private final int recoversAt;
    private int checks;

    private RecoveringTarget(int recoversAt) {
      this.recoversAt = recoversAt;
    }

    @Override
    public SimulatedNode start(SimulatedHost host) {
      throw new UnsupportedOperationException("no node is needed");
    }

    @Override
    public List<Violation> settled(List<String> healed) {
      checks++;
      return checks >= recoversAt ? List.of() : List.of(MISSING);
    }
  }

  private static SimDeployment settle(RecoveringTarget target, long nanos) {
    SimDeployment deployment = new SimDeployment(target, List.of(), 1, Conditions.DEFAULT);
    CompletableFuture<Void> recovered =
        deployment.settled(List.of(), List.of()).toCompletableFuture();
    ((VirtualLoop) deployment.loop()).runUntil(nanos);
    assertThat(recovered).isDone();
    return deployment;
  }

  @Test
  void recovery_in_time_is_no_violation() {
    RecoveringTarget target = new RecoveringTarget(5);

    assertThat(settle(target, 1_000_000_000L).violations()).isEmpty();
    assertThat(target.checks).isEqualTo(5);
  }

  @Test
  void missing_recovery_is_a_violation_at_the_time_limit() {
    List<ObservedViolation> violations =
        settle(new RecoveringTarget(Integer.MAX_VALUE), 11_000_000_000L).violations();

    assertThat(violations).hasSize(1);
    assertThat(violations.get(0).violation()).isEqualTo(MISSING);
    assertThat(violations.get(0).timeNanos()).isBetween(10_000_000_000L, 10_100_000_000L);
  }
}
