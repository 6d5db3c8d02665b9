package dev.ordeal.environments.stdio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AnswersTests {
  private static final List<String> FIRST =
      List.of(
          "0.1 s: n1 received {1}",
          "0.1 s: n1 wrote {2}",
          "0.2 s: n2 received {3}",
          "0.2 s: n1 wrote {4}",
          "0.3 s: n2 wrote {5}");

  private static List<String> changed(String last) {
    return List.of(FIRST.get(0), FIRST.get(1), FIRST.get(2), last);
  }

  @Test
  void names_the_node_that_answered_the_same_message_differently() {
    assertThat(DifferentAnswers.different(FIRST, changed("0.2 s: n1 wrote {6}")))
        .hasValue(
            "n1 answered the same message differently. After '{1}' it wrote '{4}', but '{6}' in a"
                + " second run");
    assertThat(DifferentAnswers.different(FIRST, changed("0.3 s: n1 wrote {4}")))
        .hasValue(
            "n1 answered the same message at another time. After '{1}' it wrote '{4}' at 0.2 s, but"
                + " at 0.3 s in a second run");
    assertThat(DifferentAnswers.different(FIRST, changed("0.3 s: n2 wrote {5}")))
        .hasValueSatisfying(words -> assertThat(words).endsWith("but nothing in a second run"));
    assertThat(DifferentAnswers.different(changed("0.3 s: n2 ended"), FIRST))
        .hasValueSatisfying(words -> assertThat(words).contains("After '{1}' it wrote nothing"));
  }

  @Test
  void says_nothing_where_no_node_wrote() {
    assertThat(DifferentAnswers.different(FIRST, FIRST)).isEmpty();
    assertThat(DifferentAnswers.different(FIRST.subList(0, 2), changed("0.3 s: n2 ended")))
        .isEmpty();
    assertThat(DifferentAnswers.different(List.of("0.1 s: n1 wrote {1}"), List.of())).isEmpty();
  }
}
