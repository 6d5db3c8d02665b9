package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioVariants;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SignatureTests {
  private static final Failure LOST = new Failure("nonlinearizable-read", "", "lost");
  private static final Failure STALE = new Failure("nonlinearizable-read", "", "stale read");

  private static Scenario scenario(String lines) throws ScenarioException {
    return ScenarioReader.read(
        "target paxos\n" + lines.replace("; ", "\n"), Registry.load(), new SimEnvironment());
  }

  private static Signature of(Failure failure, String lines, String... drawn)
      throws ScenarioException {
    return new Signature(failure, ScenarioNeeds.of(scenario(lines), List.of(drawn)));
  }

  @Test
  void one_lost_write_accepts_only_those_with_the_same_needs() throws ScenarioException {
    Signature accepted = of(LOST, "nodes 3; kill n1");

    assertThat(
            List.of(
                of(LOST, "nodes 3; write n1; kill n2 n3"),
                of(LOST, "nodes 3; at 1s: kill n2 for 1s"),
                of(STALE, "nodes 3; kill n1")))
        .allMatch(each -> each.is(accepted));
    assertThat(
            List.of(
                of(LOST, "nodes 3; power n1"),
                of(LOST, "nodes 5; kill n1"),
                of(LOST, "nodes 3; kill n1; cut n2"),
                of(LOST, "nodes 3; kill n1", "disk=ext4")))
        .allMatch(each -> each.mayBe(accepted) && !each.is(accepted));
    assertThat(of(LOST, "nodes 3; cut n1").mayBe(accepted)).isFalse();
    assertThat(accepted.mayBe(of(STALE, "nodes 3; kill n1"))).isFalse();
  }

  @Test
  void a_scenario_is_restricted_to_the_needs_of_another() throws ScenarioException {
    ScenarioNeeds kill = of(LOST, "nodes 3; kill n1").needs();

    for (String lines :
        List.of(
            "nodes 5; power n1 n5; cut n2; write n3",
            "nodes 5; at 1s: kill n1 n5 for 1s; at 1s: pause n2 for 1s")) {
      Scenario whole = scenario(lines);
      assertThat(
              ScenarioNeeds.of(kill.restrict(whole, List.of(), whole.plan().target()), List.of()))
          .isEqualTo(kill);
    }
  }

  @Test
  void variants_change_seed_times_and_nodes_but_keep_the_story() throws ScenarioException {
    Scenario scenario = scenario("nodes 3; at 1s: n1 write k 1; at 2s: kill n1 for 1s");
    List<Scenario> variants =
        IntStream.range(0, 8).mapToObj(i -> ScenarioVariants.of(scenario, i, 1)).toList();

    assertThat(variants.get(0)).isEqualTo(scenario);
    assertThat(variants).extracting(each -> each.plan().seed()).doesNotHaveDuplicates();
    assertThat(variants).extracting(each -> each.operations().get(0).thread()).contains(0, 1, 2);
    assertThat(variants)
        .anyMatch(each -> each.operations().get(0).atNanos() != 1_000_000_000L)
        .allSatisfy(each ->
            assertThat(ScenarioText.of(each, List.of()))
                .containsPattern("(n\\d) write k 1\nat \\S+ kill \\1 for"));
  }

  @Test
  void runs_whose_steps_did_not_happen_show_no_fix() {
    Recheck runs =
        new Recheck(
            List.of(),
            List.of(),
            10,
            Collections.nCopies(30, "The event never came."),
            Optional.of(new Recheck.Count(30, 40)),
            /* needsCount= */ true);

    assertThat(runs.answer()).isEqualTo(Recheck.Answer.CANNOT_TELL);
    assertThat(runs.words()).endsWith("30 had no verdict (The event never came)");
  }

  @Test
  void a_few_valid_runs_show_no_fix_of_a_rare_failure() {
    List<String> doubts = Collections.nCopies(33, "The event never came.");

    assertThat(
            List.of(
                new Recheck(
                    List.of(),
                    List.of(),
                    7,
                    doubts,
                    Optional.of(new Recheck.Count(10, 40)),
                    /* needsCount= */ true),
                new Recheck(
                    List.of(),
                    List.of(),
                    7,
                    List.of(),
                    Optional.of(new Recheck.Count(8, 200)),
                    /* needsCount= */ true)))
        .extracting(Recheck::answer)
        .containsOnly(Recheck.Answer.CANNOT_TELL);
  }
}
