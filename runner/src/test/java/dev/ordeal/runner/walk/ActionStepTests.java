package dev.ordeal.runner.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ActionStepTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "upgrade n1 n2",
        "rollback n1",
        "restart n2",
        "remove n3",
        "add n3",
        "replace n1",
        "maintain snapshot n2"
      })
  void a_step_is_written_as_it_was_read(String line) {
    assertThat(StepText.of(StepText.read(line, NODES))).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          maintain n1          | expected a task and a node
          maintain members n1  | expected a task and a node
          remove n4            | unknown node 'n4'
          at 1s: upgrade n1    | expected a line such as
          action {"verb":"erase","kind":"members","nodes":["n1"]} | expected a line such as 'action switchover'
          """)
  void a_wrong_step_is_refused(String line, String why) {
    assertThatThrownBy(() -> StepText.read(line, NODES)).hasMessageContaining(why);
  }
}
