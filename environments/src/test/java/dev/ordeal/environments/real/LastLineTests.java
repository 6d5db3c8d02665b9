package dev.ordeal.environments.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LastLineTests {
  @Test
  void a_stack_trace_is_quoted_by_its_root_cause() {
    List<String> output =
        List.of(
            "java.lang.IllegalStateException: cannot start",
            "\tat Server.main(Server.java:3)",
            "Caused by: java.io.IOException: no epoch",
            "\tat Server.load(Server.java:9)",
            "\t... 4 more\r",
            "");

    assertThat(LastLine.of(output))
        .isEqualTo(
            "java.lang.IllegalStateException: cannot start, caused by java.io.IOException: no epoch");
  }

  @Test
  void other_output_is_quoted_by_its_last_line() {
    assertThat(LastLine.of(List.of("starting", "at last ", " "))).isEqualTo("at last");
    assertThat(LastLine.of(List.of("\tat A.b(A.java:1)"))).isEqualTo("at A.b(A.java:1)");
    assertThat(LastLine.of(List.of(""))).isEqualTo("(no output)");
  }
}
