package dev.ordeal.harness.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.walk.ProbeSteps;
import dev.ordeal.harness.walk.StepText;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryTrialsTests {
  private static final List<ServicesTarget.Service> SERVICES =
      List.of(
          new ServicesTarget.Service("web", List.of("n1"), false, true, false, List.of(), Set.of()),
          new ServicesTarget.Service("db", List.of("n2"), false, true, false, List.of(), Set.of()));

  private static List<String> lines(int number, boolean hasClients) {
    RecoveryTrials trials =
        new RecoveryTrials(
            SERVICES,
            Stream.of(ServiceFault.values())
                .flatMap(
                    fault -> SERVICES.stream().map(each -> new RecoveryTrials.Cell(each, fault)))
                .toList());
    return ((ProbeSteps) trials.afterWrites(number, List.of("n1"), hasClients))
        .steps().stream().map(StepText::of).toList();
  }

  @Test
  void a_first_trial_only_kills_its_service() {
    assertThat(lines(1, true))
        .filteredOn(line -> line.endsWith("n2"))
        .containsExactly("kill n2", "back n2");
  }

  @Test
  void a_later_trial_has_the_other_faults_and_leaves_the_other_services_running() {
    assertThat(lines(3, false))
        .contains("restart n2", "move n2", "cut n2", "fail-dns n2")
        .doesNotContain("kill n1", "run tests");
  }

  @Test
  void clients_keep_the_addresses_of_their_nodes() {
    assertThat(lines(2, true)).contains("restart n1").doesNotContain("move n1");
  }
}
