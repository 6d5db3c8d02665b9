package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class DrainTests {
  /** Drains one queue, and returns the results of the dequeues that succeeded. */
  private static List<Object> drain(EventType before, Function<Event, Completion> queue) {
    Event used = new Event(0, 0, 0, before, new Operation("dequeue", "q", null), null, null);
    Generator drain =
        Generators.drain("dequeue", 1).update(new Context(0, new int[0], new BitSet()), used);
    return Play.run(3, 1, drain, 999, (event, random) -> queue.apply(event)).stream()
        .filter(event -> event.type() == EventType.OK)
        .map(event -> event.operation().value())
        .toList();
  }

  @Test
  void an_element_that_a_failed_dequeue_hides_for_a_while_is_waited_for() {
    AtomicBoolean failed = new AtomicBoolean();
    AtomicBoolean taken = new AtomicBoolean();

    List<Object> results =
        drain(
            EventType.OK,
            event ->
                failed.getAndSet(true)
                    ? Completion.ok(
                        event.time() > 3_000_000_000L && !taken.getAndSet(true) ? 1L : null)
                    : Completion.fail(null, "timed out"));

    assertThat(results).containsExactly(null, 1L, null);
  }

  @Test
  void without_a_failure_it_ends_when_the_queue_is_empty() {
    assertThat(drain(EventType.OK, event -> Completion.ok(null))).containsExactly((Object) null);
  }

  @Test
  void a_failure_just_before_the_drain_counts_too() {
    assertThat(drain(EventType.FAIL, event -> Completion.ok(null))).containsExactly(null, null);
  }
}
