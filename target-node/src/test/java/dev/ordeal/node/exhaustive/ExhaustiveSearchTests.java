package dev.ordeal.node.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.invariant.ProtocolInvariant;
import dev.ordeal.node.invariant.Violation;
import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.paxos.Rules;
import dev.ordeal.testing.Rounds;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every state of a small cluster keeps the invariants, and planted bugs break them.
 *
 * <p>The search is breadth first, over the real core of three nodes with one group. Two of them
 * start an election at any time, and the first leader gets a write. Messages arrive in any order,
 * repeatedly or never; only a repeated prepare is left out.
 *
 * <p>The larger instances run at night. Each adds one thing: a second write, requests for entries,
 * heartbeats, a restart or a change of members. A share of the nightly tests checks only their
 * first states.
 */
class ExhaustiveSearchTests {

  @Test
  @Tag("store")
  void two_ballots_are_safe_in_every_state() {
    ExhaustiveSearch.Result result = ExhaustiveSearch.of(Instance.TWO_BALLOTS);
    assertThat(result.violation()).isEmpty();
    assertThat(result.states()).isGreaterThan(10_000);
  }

  @ParameterizedTest
  @CsvSource({
    "M01, I08, n1,       0",
    "M05, I02, n1 n1,    1",
    "M06, I03, n1 n2,    0",
    "M07, I05, n1 n1,    0",
    "M09, I05, n1 n2,    0",
    "M10, I05, n1 n2 n1, 0",
    "M11, I03, n1 n2,    0",
    "M12, I03, n1 n2,    0",
    "M13, I05, n1,       0",
    "M15, I08, n1 n2,    0",
    "M17, I08, n1 n2,    0",
  })
  void planted_bugs_are_found(
      String bug, ProtocolInvariant broken, String candidates, int restarts) {
    Instance instance =
        new Instance(rules(bug), List.of(candidates.split(" ")), 1, false, 0, restarts, 0);
    ExhaustiveSearch.Result result = ExhaustiveSearch.of(instance);
    assertThat(result.violation()).map(Violation::invariant).contains(broken);
    assertThat(result.states()).isLessThan(2_000);
    assertThat(result.events()).isNotEmpty();
  }

  private static Rules rules(String bug) {
    return Mutants.byId(bug).orElseThrow().policies().rules();
  }

  static Stream<Instance> larger() {
    return Stream.of(
        Instance.TWO_BALLOTS.withWrites(2),
        Instance.TWO_BALLOTS.withCatchUp(),
        Instance.TWO_BALLOTS.withRestarts(1),
        Instance.TWO_BALLOTS.withHeartbeats(1),
        Instance.TWO_BALLOTS.withWrites(0).withShrinks(1));
  }

  @Tag("store")
  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("larger")
  void larger_instances_are_safe_in_every_state(Instance instance) {
    ExhaustiveSearch.Result result =
        ExhaustiveSearch.of(instance, Rounds.of(700_000, Integer.MAX_VALUE));
    System.out.printf("%,d states of %s%n", result.states(), instance);
    assertThat(result.violation()).isEmpty();
  }

  @Tag("store")
  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({"M14,I06", "M16,I07"})
  void planted_bugs_of_followers_are_found(String bug, ProtocolInvariant broken) {
    ExhaustiveSearch.Result result =
        ExhaustiveSearch.of(Instance.TWO_BALLOTS.withHeartbeats(1).withRules(rules(bug)));
    assertThat(result.violation()).map(Violation::invariant).contains(broken);
  }
}
