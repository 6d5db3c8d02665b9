package dev.ordeal.targetapi.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class EnvFileTests {
  @Test
  void values_lose_their_quotes_and_comments_and_may_name_others() {
    String text =
        """
        # OLD=1
        export A = a#b # comment\r
        B='$A "b' # comment
        C="${A}\\"\\$A\\t"
        D="two
        E=lines"
        F: ${UNSET:-f}$OUTER$$
        G=
        """;

    assertThat(EnvFile.parse(text, Map.of("OUTER", "o")))
        .isEqualTo(
            Map.of(
                "A",
                "a#b",
                "B",
                "$A \"b",
                "C",
                "a#b\"$A\t",
                "D",
                "two\nE=lines",
                "F",
                "fo$",
                "G",
                ""));
  }
}
