package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialScript;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulated trials find the planted bugs that no other test looks for. {@code ordeal explore
 * --plant all} looks for all of them.
 */
@Tag("store")
class PlantedBugsTests {
  /** Seeds after which a bug counts as missed. */
  private static final long BUDGET = 600;

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private static Optional<String> firstViolation(Target target, String faults, long seed)
      throws TrialException {
    TrialPlan plan =
        Trial.named("test")
            .target(target)
            .on(new SimEnvironment())
            .nodes(seed % 2 == 0 ? 3 : 5)
            .nemesis(faults)
            .interval(Duration.ofMillis(500))
            .timeLimit(LIMIT)
            .clients(10)
            .rate(300)
            .seed(seed)
            .plan();
    return SimulatedTrial.firstViolation(plan, TrialScript.of(plan), LIMIT.toNanos())
        .map(each -> each.violation().invariant());
  }

  @ParameterizedTest
  @CsvSource({
    "F01", "M02", "M06", "M10", "M12", "M16", "M30", "M31", "M32", "M33", "M35", "M40", "M42",
    "M45", "M52", "M53"
  })
  void finds(String bug) throws Exception {
    Target broken = new PaxosTarget().planted(bug);
    String faults =
        broken.plants().stream()
            .filter(each -> each.id().equals(bug))
            .findFirst()
            .orElseThrow()
            .faults();
    long seed = 0;
    Optional<String> found = Optional.empty();
    while (found.isEmpty() && seed < BUDGET) {
      seed++;
      found = firstViolation(broken, faults, seed);
    }

    assertThat(found).as("after %d seeds", seed).isPresent();
    Target correct = broken.with(Map.of("plant", "none"));
    assertThat(firstViolation(correct, faults, seed)).as("the correct node").isEmpty();
  }
}
