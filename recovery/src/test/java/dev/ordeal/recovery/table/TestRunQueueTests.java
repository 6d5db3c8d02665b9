package dev.ordeal.recovery.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.recovery.Urgency;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestRunQueueTests {
  private static final long SECOND = 1_000_000_000L;

  private final TestRunQueue turns = new TestRunQueue();
  private final List<Copy> granted = new ArrayList<>();

  private Copy ask(Copy copy, Urgency urgency, long second) {
    turns.request(copy, urgency, () -> granted.add(copy), second * SECOND);
    return copy;
  }

  private Copy ask(Urgency urgency, long second) {
    return ask(new Copy(false, 0), urgency, second);
  }

  @Test
  void one_copy_has_the_turn_and_one_that_cannot_wait_gets_it_next() {
    Copy first = ask(Urgency.USUAL, 0);
    Copy usual = ask(Urgency.USUAL, 1);
    Copy soon = ask(Urgency.within(2 * SECOND), 2);
    Copy high = ask(Urgency.HIGH, 3);
    turns.release(usual, 4 * SECOND);
    assertThat(granted).containsExactly(first);

    turns.remove(first, 5 * SECOND);
    List.of(high, soon).forEach(each -> turns.release(each, 5 * SECOND));

    assertThat(granted).containsExactly(first, high, soon, usual);
  }

  @Test
  void a_copy_whose_tests_hang_gets_no_more_time_than_the_others() {
    Copy hanging = ask(Urgency.USUAL, 0);
    Copy passing = ask(Urgency.USUAL, 0);
    Copy alsoPassing = ask(Urgency.USUAL, 0);

    for (long second = 0; second < 1_000; ) {
      Copy holder = granted.get(granted.size() - 1);
      second += holder.equals(hanging) ? 10 : 1;
      turns.release(holder, second * SECOND);
      ask(holder, Urgency.USUAL, second);
    }

    assertThat(Collections.frequency(granted, hanging)).isBetween(31, 36);
    assertThat(Collections.frequency(granted, passing)).isBetween(310, 360);
    assertThat(Collections.frequency(granted, alsoPassing)).isBetween(310, 360);
  }
}
