package dev.ordeal.runner;

import static dev.ordeal.harness.Environments.sim;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Trace;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondRunTests {
  @TempDir private Path store;

  private static final List<String> FIRST = List.of("1 s n1 main", "2 s n2 main", "3 s n1 timer");

  @Test
  void a_seed_repeats_its_trial() throws Exception {
    TrialPlan plan = plan();
    Trace trace = SimulatedTrial.of(plan).trace();

    assertThat(
            SecondRun.of(plan, TrialScript.of(plan), trace, List.of(), List.of(), store)
                .difference())
        .isEmpty();
  }

  @Test
  @Tag("commands")
  void a_trial_that_differs_is_reported() throws Exception {
    TrialPlan plan = plan();

    assertThat(
            SecondRun.of(
                    plan,
                    TrialScript.of(plan),
                    new Trace("0123456789abcdef", 1),
                    List.of(),
                    List.of(),
                    store)
                .difference())
        .hasValue("not repeatable from its seed: a second run had another trace");
  }

  @Test
  void the_first_step_that_differs_is_named_with_the_one_before() {
    assertThat(SecondRun.parting(FIRST, List.of("1 s n1 main", "2 s n2 main", "3 s n3 main")))
        .isEqualTo(
            "a second run parted at step 3, 3 s n3 main instead of 3 s n1 timer; the step before"
                + " was 2 s n2 main");
    assertThat(SecondRun.parting(FIRST, FIRST.subList(0, 2)))
        .isEqualTo(
            "a second run parted at step 3, the end instead of 3 s n1 timer; the step before was"
                + " 2 s n2 main");
    assertThat(SecondRun.parting(FIRST, List.of()))
        .isEqualTo("a second run parted at step 1, the end instead of 1 s n1 main");
  }

  private static TrialPlan plan() {
    return Trial.named("second-run")
        .target(new PaxosTarget())
        .on(sim())
        .nodes(3)
        .nemesis("kill")
        .timeLimit(Duration.ofSeconds(3))
        .seed(1)
        .plan();
  }

  @Test
  void pools_of_the_jdk_have_another_number_in_each_run() {
    List<String> first = List.of("1 s n1 pool-3-thread-1", "2 s n1 ForkJoinPool-1-worker-1");
    List<String> second =
        List.of("1 s n1 pool-7-thread-1", "2 s n1 ForkJoinPool-2-worker-1", "3 s n1 main");

    assertThat(SecondRun.parting(first, second)).contains("parted at step 3, 3 s n1 main");
  }
}
