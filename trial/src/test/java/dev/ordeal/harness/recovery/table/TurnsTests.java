package dev.ordeal.harness.recovery.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.recovery.Urgency;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TurnsTests {
  private static final long SECOND = 1_000_000_000L;

  private final Turns turns = new Turns();
  private final List<Copy> granted = new ArrayList<>();

  private Copy ask(Urgency urgency, long second) {
    Copy copy = new Copy(false, 0);
    turns.request(copy, urgency, () -> granted.add(copy), second * SECOND);
    return copy;
  }

  @Test
  void one_copy_has_the_turn_and_the_most_urgent_gets_it_next() {
    Copy first = ask(Urgency.USUAL, 0);
    Copy low = ask(Urgency.LOW, 1);
    Copy usual = ask(Urgency.USUAL, 2);
    Copy high = ask(Urgency.HIGH, 3);
    turns.release(usual, 4 * SECOND);
    assertThat(granted).containsExactly(first);

    List.of(first, high, usual).forEach(each -> turns.release(each, 5 * SECOND));
    assertThat(granted).containsExactly(first, high, usual);

    turns.grant(6 * SECOND);
    assertThat(granted).endsWith(low);
  }

  @Test
  void a_long_wait_is_not_starved() {
    Copy first = ask(Urgency.USUAL, 0);
    Copy low = ask(Urgency.LOW, 1);
    ask(Urgency.USUAL, 59);

    turns.remove(first, 60 * SECOND);

    assertThat(granted).containsExactly(first, low);
  }

  @Test
  void broken_calls_keep_the_turn_for_their_next_run_but_starve_no_cell() {
    Copy calls = ask(Urgency.FOLLOWED, 0);
    Copy cell = ask(Urgency.USUAL, 0);
    turns.release(calls, SECOND);
    Copy next = ask(Urgency.HIGH, 1);
    assertThat(granted).containsExactly(calls, next);

    ask(Urgency.HIGH, 59);
    turns.release(next, 60 * SECOND);

    assertThat(granted).endsWith(cell);
  }
}
