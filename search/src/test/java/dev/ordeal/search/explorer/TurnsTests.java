package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.explorer.Turns.Turn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnsTests {
  private static final long USUAL_WORK = 1_000;

  private final Turns turns = new Turns();

  private List<Turn> trials(int count, long workOfElections) {
    List<Turn> taken = new ArrayList<>();
    while (taken.size() < count) {
      Turn turn = turns.take(any -> true);
      turns.ended(turn, turn == Turn.ELECTIONS ? workOfElections : USUAL_WORK);
      taken.add(turn);
    }
    return taken;
  }

  @ParameterizedTest
  @CsvSource({"10, 120", "1000, 120", "3000, 40", "4000, 30"})
  void a_costly_sort_gets_its_share_of_the_work_and_a_cheap_one_no_more_trials(
      long work, int elections) {
    List<Turn> taken = trials(261 + elections, work);

    assertThat(Collections.frequency(taken, Turn.ELECTIONS)).isEqualTo(elections);
    assertThat(Collections.frequency(taken, Turn.UNTRIED)).isEqualTo(70);
  }

  @Test
  void one_endless_trial_does_not_keep_its_sort_out() {
    assertThat(trials(2, 1_000_000 * USUAL_WORK)).endsWith(Turn.ELECTIONS);

    assertThat(trials(24, USUAL_WORK)).contains(Turn.ELECTIONS);
  }

  @Test
  void a_sort_that_had_to_wait_has_kept_its_turn() {
    for (int i = 0; i < 30; i++) {
      assertThat(turns.take(each -> each != Turn.SWITCHES)).isNotEqualTo(Turn.SWITCHES);
    }
    assertThat(turns.take(any -> true)).isEqualTo(Turn.SWITCHES);
  }
}
