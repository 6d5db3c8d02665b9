package dev.ordeal.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a history keeps of a strike is enough to strike the same again. */
class RepeatedInjectionTests {
  private static final FaultContext AIM =
      new FaultContext(
          List.of("n1", "n2", "n3", "n4", "n5"),
          Map.of("p0", "n2", "p1", "n4"),
          List.of(),
          List.of("server", "watcher"),
          List.of(List.of("n1", "n4"), List.of("n2", "n5"), List.of("n3")));

  @Test
  void every_strike_of_every_family_comes_back_from_its_details() {
    List<Fault> faults = new ArrayList<>(Faults.BUILT_IN.known());
    for (Fault fault : faults) {
      for (long seed = 0; seed < 50; seed++) {
        FaultInjection strike =
            fault instanceof ActionFault
                ? new OperatorAction(OperatorAction.Verb.ADD, ActionFault.MEMBERS, "n1")
                : fault.choose(AIM, new SplittableRandom(seed));

        FaultInjection again =
            Faults.BUILT_IN.repeat(strike.family(), strike.what(), strike.details());

        assertThat(again).as("%s, seed %d", fault.family(), seed).isEqualTo(strike);
      }
    }
  }

  @Test
  void a_slow_disk_can_have_a_speed() {
    Map<String, Object> details = Map.of("kind", "slow", "nodes", List.of("n1"), "millis", 2_000L);

    assertThat(Faults.BUILT_IN.repeat("disk", "", details).details()).isEqualTo(details);
    assertThatThrownBy(() ->
            Faults.BUILT_IN.repeat(
                "disk", "", Map.of("kind", "full", "nodes", List.of("n1"), "millis", 2_000)))
        .hasMessageEndingWith("at least 1; found 2000 for full");
  }

  @ParameterizedTest
  @CsvSource({
    "delay, perMillion, a number from 1 to 1000000",
    "delay, nanos, a time of at most 290 years",
    "delay, jitterNanos, a time of at most 290 years",
    "clock, nanos, a time of at most 290 years",
    "clock, ratePerMillion, a number from -1000000 to 2147483647",
    "disk, millis, a time of at most 290 years"
  })
  void refuses_a_number_that_would_overflow(String family, String name, String right) {
    FaultInjection strike = Faults.BUILT_IN.family(family).choose(AIM, new SplittableRandom(1));
    for (long number : List.of(Long.MIN_VALUE, Long.MAX_VALUE)) {
      Map<String, Object> details = new HashMap<>(strike.details());
      details.put(name, number);

      assertThatIllegalArgumentException()
          .isThrownBy(() -> Faults.BUILT_IN.repeat(family, "", details))
          .withMessage("the details of %s need %s in '%s', found %d", family, right, name, number);
    }
  }

  @Test
  void says_what_is_wrong_with_details() {
    assertThatThrownBy(() -> Faults.BUILT_IN.repeat("kill", "", Map.of()))
        .hasMessage("the details of kill need a list of nodes in 'nodes', found null");
    assertThatThrownBy(() -> Faults.BUILT_IN.repeat("delay", "", Map.of("nodes", List.of("n1"))))
        .hasMessage("the details of delay need a word in 'way', found null");
    assertThatThrownBy(() -> Faults.BUILT_IN.repeat("flood", "", Map.of()))
        .hasMessageStartingWith("unknown fault 'flood'; available: partition, kill, pause, ");
  }
}
