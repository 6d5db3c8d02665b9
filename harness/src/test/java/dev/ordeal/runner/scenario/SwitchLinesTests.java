package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.race.Switch;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SwitchLinesTests {
  private static Scenario read(String line) throws ScenarioException {
    return ScenarioReader.read(
        "target paxos simulate=\"program\"\n" + line + "\nkill n1\n",
        Registry.load(),
        new SimEnvironment());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "switch at Seats.<init>:3 write größe #1 for 0.5ms",
        "switch at a.B$1.run:31 call add step 2 #2-50 for 20ms until a.B.run:30 lock monitor"
      })
  void a_switch_is_written_as_it_was_read(String line) throws ScenarioException {
    assertThat(read(line).lines()).isEqualTo(2);
    assertThat(ScenarioText.of(read(line), List.of()))
        .contains("\n" + line + "\n")
        .doesNotContain("world");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "switch",
        "switch at book:3 write x #1 for 1ms",
        "switch at A.b:3 write x #0 for 1ms",
        "switch at A.b:3 write x #3-2 for 1ms",
        "switch at A.b:3 write x #1 for 99999999999s"
      })
  void a_wrong_switch_is_refused_with_its_line(String line) {
    assertThatThrownBy(() -> read(line))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("line 2", "such as");
  }

  @ParameterizedTest
  @CsvSource({"4-8, 1-8", "9004-9008, 9004-9008"})
  void shrinking_does_not_widen_a_switch_into_a_stall(String passes, String widened) {
    Switch line = Switch.parse("switch at A.b:3 write x #" + passes + " for 200ms");

    assertThat(SwitchPasses.widened(line)).asString().contains("#" + widened + " ");
  }
}
