package dev.ordeal.report.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.search.RecoveryCell.State;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTableTests {
  private static RecoveryCell cell(String service, State state, long millis) {
    return new RecoveryCell(service, "outage", state, millis, "words");
  }

  @Test
  void a_cell_keeps_its_worst_trial_in_any_order() {
    List<RecoveryCell> one = List.of(cell("db", State.NEVER, 1), cell("web", State.RECOVERED, 10));
    List<RecoveryCell> other =
        List.of(cell("db", State.RECOVERED, 9), cell("web", State.RECOVERED, 2_500));

    assertThat(RecoveryCell.merged(one, other))
        .isEqualTo(RecoveryCell.merged(other, one))
        .map(RecoveryCell::text)
        .containsExactly("NEVER", "3 s");
  }

  @ParameterizedTest
  @CsvSource({
    "RECOVERED, UNTESTED, false",
    "UNTESTED, UNTESTED, true",
    "RECOVERED, UNCLEAR, true",
    "RECOVERED, NOT_TRIED, true",
    "RECOVERED, NO_VERDICT, true",
    "RECOVERED, CRASH, false"
  })
  void a_cell_without_a_result_or_tests_that_notice_no_outage_are_no_pass(
      State db, State web, boolean isDoubtful) {
    assertThat(new RecoveryTable(List.of(cell("db", db, 0), cell("web", web, 0))).isDoubtful())
        .isEqualTo(isDoubtful);
  }

  @Test
  void a_row_is_left_out_if_its_only_column_is() {
    RecoveryCell day = new RecoveryCell("whole stack", "a day", State.NOT_TRIED, 0, "");

    assertThat(new RecoveryTable(List.of(cell("db", State.RECOVERED, 500), day)).rows())
        .containsExactly(List.of("service", "outage"), List.of("db", "1 s"));
  }

  @ParameterizedTest
  @CsvSource({"pause, true", "a day, false", "kill, false"})
  void a_search_goes_on_for_the_main_faults_and_the_day(String untried, boolean mayEnd) {
    RecoveryCell waiting = new RecoveryCell("db", untried, State.NOT_TRIED, 0, "");

    assertThat(new RecoveryTable(List.of(cell("db", State.RECOVERED, 0), waiting)).mayEnd())
        .isEqualTo(mayEnd);
  }
}
