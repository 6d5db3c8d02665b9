package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.search.explorer.SeedPath;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureListTests {
  private final FailureList list = new FailureList();

  private static Signature lostAfter(String... faults) {
    return new Signature(
        new Failure("nonlinearizable-read", "Lost write: k1", "lost"),
        new ScenarioNeeds(
            new TreeSet<>(
                Stream.of(faults)
                    .map(each -> new ScenarioNeeds.Need(ScenarioNeeds.Kind.FAULT, each))
                    .toList())));
  }

  private void listAs(State state, Signature signature) {
    list.put(
        new ListedFailure(
            state, Optional.of(signature), "", Path.of(state.name()), Optional.empty(), ""));
  }

  @Test
  void a_wrong_answer_is_repeated_again_only_after_a_fault_that_its_listed_likes_lack() {
    assertThat(list.bringsNewFault(lostAfter("kill"))).isFalse();

    listAs(State.NEW, lostAfter("kill", "pause"));

    assertThat(list.bringsNewFault(lostAfter("pause"))).isFalse();
    assertThat(list.bringsNewFault(lostAfter("kill", "partition"))).isTrue();
  }

  @Test
  void a_trial_that_lacks_a_fault_of_the_listed_failure_is_a_suspect_of_its_own() {
    listAs(State.NEW, lostAfter("kill"));
    list.count(SeedPath.parse("w1"), lostAfter("kill", "pause"), "replay w1");
    list.count(SeedPath.parse("w2"), lostAfter("partition"), "replay w2");
    list.count(SeedPath.parse("w3"), lostAfter("partition"), "replay w3");

    assertThat(list.withOtherFaults())
        .extracting(FailureEntry::state, FailureEntry::command, FailureEntry::trials)
        .containsExactly(tuple(State.SUSPECTED, "replay w2", 2L));

    listAs(State.KNOWN, lostAfter("partition"));
    assertThat(list.withOtherFaults()).isEmpty();
  }
}
