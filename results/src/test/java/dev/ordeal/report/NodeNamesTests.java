package dev.ordeal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeNamesTests {
  private static final NodeNames NAMES = new NodeNames(Map.of("n1", "db", "n2", "api-1"));

  @Test
  void a_sentence_names_the_services() {
    assertThat(NAMES.in("n1: n2's log says that n1 is down (n1, n2), as is n2."))
        .isEqualTo("db: api-1's log says that db is down (db, api-1), as is api-1.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1 is db",
        "n12",
        "nodes/n1/node.log",
        "head -n1",
        "k = \"n1\"",
        "kill:n1",
        "n1.test",
        "a\\n1"
      })
  void other_uses_of_the_word_stay(String words) {
    assertThat(NAMES.in(words)).isEqualTo(words);
  }

  @Test
  void a_failure_keeps_the_cause_that_scenarios_expect() {
    assertThat(NAMES.in(failure("n1 failed."))).isEqualTo(failure("db failed."));
  }

  private static Verdict failure(String words) {
    return new Verdict.Invalid(words, Findings.NONE, null, new Anomaly("at n1", words, List.of()));
  }
}
