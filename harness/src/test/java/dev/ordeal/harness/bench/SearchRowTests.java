package dev.ordeal.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which failures may count for a row. */
class SearchRowTests {
  @Test
  void only_failures_with_the_symptom_of_its_bugs_may_count() {
    assertThat(kinds(Symptom.WRONG_ANSWER)).containsExactly("nonlinearizable-read");
    assertThat(kinds(Symptom.CANNOT_START)).containsExactly("cannot-start");
    assertThat(kinds(Symptom.STANDSTILL)).containsExactly("no-answer", "deadlock");
    assertThat(kinds(Symptom.ANY)).contains("assert");
  }

  private static List<String> kinds(Symptom symptom) {
    SearchRow row =
        new SearchRow(Registry.load().target("paxos"), "version", "1", "2", symptom, List.of());
    return Stream.of("nonlinearizable-read", "cannot-start", "no-answer", "deadlock", "assert")
        .filter(kind -> row.mayShowAs(new Failure(kind, "")))
        .toList();
  }
}
