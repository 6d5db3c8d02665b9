package dev.ordeal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.ProbeSteps;
import dev.ordeal.runner.walk.StepText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryTrialsTests {
  private static final List<ServicesTarget.Service> SERVICES =
      List.of(
          new ServicesTarget.Service("web", List.of("n1"), false, true, false, List.of(), Set.of()),
          new ServicesTarget.Service("db", List.of("n2"), false, true, false, List.of(), Set.of()));

  private static List<String> lines(int number) {
    RecoveryTrials trials =
        new RecoveryTrials(
            SERVICES,
            Stream.of(ServiceFault.values())
                .flatMap(fault ->
                    SERVICES.stream()
                        .map(each ->
                            new RecoveryTrials.Cell(
                                each,
                                fault,
                                OptionalInt.empty(),
                                Optional.of("switchover")
                                    .filter(any -> fault == ServiceFault.ACTION))))
                .toList(),
            List.of());
    return ((ProbeSteps) trials.amidRequests(number, List.of("n1")))
        .steps().stream().map(StepText::of).toList();
  }

  @Test
  void a_first_trial_only_kills_its_service() {
    assertThat(lines(1))
        .filteredOn(line -> line.endsWith("n2"))
        .containsExactly("kill n2", "back n2");
  }

  @Test
  void a_request_takes_the_place_of_the_tests_in_a_long_fault() {
    assertThat(lines(5))
        .containsSubsequence("write n1", "kill n2", "send write n1", "back n2")
        .doesNotContain("run tests");
  }

  @Test
  void each_line_of_each_column_is_read_as_it_is_written() {
    for (int number = 0; number < 2 * ServiceFault.values().length; number++) {
      assertThat(lines(number))
          .allMatch(line -> StepText.of(StepText.read(line, List.of("n1", "n2"))).equals(line));
    }
  }
}
