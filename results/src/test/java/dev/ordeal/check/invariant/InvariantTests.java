package dev.ordeal.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.EventType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Holds the checkers of invariants to histories made by hand. */
class InvariantTests {
  private static void assertFinds(String checker, Verdict.Status status, String words, Told story) {
    Verdict verdict = Invariants.named(checker).check(story.history(), Budget.DEFAULT);
    assertThat(verdict.status() + ": " + verdict.reason()).isEqualTo(status + ": " + words);
    assertThat(verdict.findings().checker()).isEqualTo(checker);
  }

  private static void assertValid(String checker, String words, Told story) {
    assertFinds(checker, Verdict.Status.VALID, words, story);
  }

  private static void assertInvalid(String checker, String words, Told story) {
    assertFinds(checker, Verdict.Status.INVALID, words, story);
  }

  private static void assertUnknown(String checker, String words, Told story) {
    assertFinds(checker, Verdict.Status.UNKNOWN, words, story);
  }

  private static Told added(Object... elements) {
    Told story = new Told();
    for (Object element : elements) {
      story.ok(1, "add", element, element);
    }
    return story;
  }

  @Test
  void a_set_keeps_what_was_added() {
    assertValid(
        "set-full",
        "No element lost: all 2 acknowledged elements were read.",
        added(1, 2).ok(1, "read", null, List.of(2L, 1L)));
    assertUnknown("set-full", "No read succeeded.", added(1).fail(1, "read", null));
  }

  @Test
  void a_set_loses_what_the_last_reads_miss() {
    assertInvalid(
        "set-full",
        "Lost element: 1 was added to the set at 0.100 s, but the read at 0.700 s did not return"
            + " it. That is 1 of 2 acknowledged elements.",
        added(1, 2).ok(1, "read", null, List.of(1L, 2L)).ok(1, "read", null, List.of(2L)));
    assertInvalid(
        "set-full",
        "Lost element: 1 was added to the set at 0.100 s, but the read at 0.300 s did not return"
            + " it. That is 1 of 1 acknowledged element.",
        added(1).ok(1, "read", null, List.of()));
  }

  @Test
  void an_element_that_another_node_returns_at_the_same_time_is_not_lost() {
    assertInvalid(
        "set-full",
        "Stale replica: process 2 returned 1 in its last read of the set, but process 3 did not;"
            + " Ordeal watched until 400 ms after it was added.",
        added(1L)
            .invoke(2, "read", null)
            .invoke(3, "read", null)
            .end(2, EventType.OK, List.of(1L))
            .end(3, EventType.OK, List.of()));
  }

  @Test
  void nothing_is_an_element_that_can_be_lost() {
    assertInvalid(
        "set-full",
        "Lost elements: 2 of 2 acknowledged elements are missing from the last reads. They are"
            + " nothing and 1, acknowledged from 0.100 s to 0.300 s (2 by process 1).",
        added(null, 1).ok(1, "read", null, List.of()));
  }

  @Test
  void elements_that_only_reads_returned_can_be_lost() {
    assertInvalid(
        "set-full",
        "Lost elements: 2 of 2 elements that were acknowledged or read are missing from the last"
            + " reads. They are 1 and 2, acknowledged or read from 0.500 s to 0.500 s (2 by process"
            + " 3).",
        new Told()
            .info(1, "add", 1)
            .info(2, "add", 2)
            .ok(3, "read", null, List.of(1L, 2L))
            .ok(3, "read", null, List.of()));
  }

  @Test
  void an_element_that_comes_late_is_stale_but_not_lost() {
    assertValid(
        "set-full",
        "No element lost: all 1 acknowledged elements were read. 1 element appeared late, up to 300"
            + " ms after the acknowledgement.",
        added(1)
            .ok(1, "read", null, List.of())
            .ok(1, "read", null, List.of())
            .ok(1, "read", null, List.of(1L)));
  }

  @Test
  void an_unknown_add_may_be_seen_or_not_but_not_lost_again() {
    assertValid(
        "set-full",
        "No element lost: all 0 acknowledged elements were read.",
        new Told().info(1, "add", 1).ok(2, "read", null, List.of()));
    assertInvalid(
        "set-full",
        "Lost element: 1 was read from the set at 0.300 s, but the read at 0.500 s did not return"
            + " it. That is 1 of 1 element that were acknowledged or read.",
        new Told()
            .info(1, "add", 1)
            .ok(2, "read", null, List.of(1L))
            .ok(2, "read", null, List.of()));
  }

  @Test
  void a_read_that_began_before_an_element_was_known_may_miss_it() {
    Told story = new Told().invoke(1, "add", 1).invoke(2, "read", null);
    story.end(1, EventType.OK, 1).end(2, EventType.OK, List.of());

    assertValid(
        "set-full",
        "No element lost: 0 of 1 acknowledged elements were read; the others were acknowledged"
            + " after the last read began.",
        story);
  }

  @Test
  void a_set_has_each_element_once_and_none_that_nobody_added() {
    assertInvalid(
        "set-full",
        "Element never added: process 1 returned 2 in a read of the set at 0.500 s, but 2 had not"
            + " been added. Also found: duplicate element (1).",
        added(1).fail(1, "add", 2).ok(1, "read", null, List.of(1L, 1L, 2L)));
    assertInvalid(
        "set-full",
        "Element never added: process 1 returned 1 in a read of the set at 0.100 s, but 1 had not"
            + " been added.",
        new Told().ok(1, "read", null, List.of(1L)).ok(1, "add", 1, 1));
  }

  @Test
  void sets_of_several_keys_are_judged_each_for_itself() {
    Told story = new Told().on("a").ok(1, "add", 1, 1).ok(1, "read", null, List.of(1L));
    story.on("b").ok(1, "add", 1, 1).ok(1, "read", null, List.of());

    assertInvalid(
        "set-full",
        "Lost element: 1 was added to b at 0.500 s, but the read at 0.700 s did not return it. That"
            + " is 1 of 2 acknowledged elements.",
        story);
  }

  private static Told enqueued(Object... elements) {
    Told story = new Told();
    for (Object element : elements) {
      story.ok(1, "enqueue", element, element);
    }
    return story;
  }

  @Test
  void a_queue_gives_back_what_it_was_given() {
    assertValid(
        "total-queue",
        "No element lost: 2 acknowledged elements, all dequeued.",
        enqueued(1, 2)
            .ok(1, "dequeue", null, 2)
            .ok(1, "dequeue", null, 1)
            .ok(1, "dequeue", null, null));
    assertValid(
        "total-queue",
        "No element lost: 2 acknowledged elements, all dequeued.",
        enqueued(1, 2).ok(1, "drain", null, List.of(1, 2)));
    assertValid(
        "total-queue",
        "No element lost: 2 acknowledged elements, 1 of them may still be in the queue.",
        enqueued(1, 2).ok(1, "dequeue", null, 1));
  }

  @Test
  void a_queue_that_nobody_looked_into_proves_nothing() {
    assertUnknown("total-queue", "No dequeue succeeded.", enqueued(1));
    assertUnknown("total-queue", "No dequeue succeeded.", enqueued(1).info(1, "dequeue", null));
  }

  @Test
  void what_is_missing_when_the_queue_is_empty_is_lost_unless_somebody_may_have_taken_it() {
    Told lost = enqueued(1, 2).ok(1, "dequeue", null, 1).ok(1, "dequeue", null, null);
    assertInvalid(
        "total-queue",
        "Lost element: 2 was enqueued at 0.300 s, but the queue was found empty and no dequeue had"
            + " returned it.",
        lost);
    Told taken = enqueued(1).info(1, "dequeue", null).ok(2, "dequeue", null, null);
    assertUnknown(
        "total-queue",
        "1 acknowledged element was never dequeued, but 1 dequeue with an unknown result may have"
            + " taken it.",
        taken);
    assertUnknown(
        "total-queue",
        "A drain has an unknown result: it may have taken anything.",
        enqueued(1).info(1, "drain", null));
    assertInvalid(
        "total-queue",
        "Element never enqueued: process 1 returned 3 from the queue at 0.300 s"
            + " without a matching enqueue.",
        enqueued(1).ok(1, "dequeue", null, 3).info(1, "drain", null));
    assertInvalid(
        "total-queue",
        "Element never enqueued: process 1 returned 99 from the queue at 0.500 s"
            + " without a matching enqueue.",
        enqueued(1, 2).ok(1, "drain", null, List.of(1, 2, 99)));
  }

  @Test
  void a_drain_that_was_given_up_does_not_prove_that_a_hidden_element_is_lost() {
    Told hidden = enqueued(1).fail(1, "dequeue", null).ok(2, "dequeue", null, null);
    String doubt =
        "The last dequeue has no answer, and a failed one may still hide the 1 missing element.";
    String lost =
        "Lost element: 1 was enqueued at 0.100 s, but the queue was found empty and no dequeue had"
            + " returned it.";

    assertUnknown("total-queue", doubt, hidden.copy().fail(1, "dequeue", null));
    assertInvalid("total-queue", lost, hidden.copy().ok(1, "dequeue", null, null));
    assertInvalid(
        "total-queue", lost, enqueued(1).ok(2, "dequeue", null, null).fail(1, "dequeue", null));
  }

  @Test
  void what_goes_beyond_64_bits_later_does_not_hide_a_read_that_is_wrong() {
    assertInvalid(
        "counter",
        "Wrong sum: process 2 returned 3 at 0.300 s, but the sum was 1.",
        new Told()
            .ok(1, "add", 1L, 1L)
            .ok(2, "read", null, 3L)
            .ok(1, "add", Long.MAX_VALUE, null)
            .ok(2, "read", null, 4L));
  }

  @Test
  void a_queue_makes_nothing_up_and_may_give_twice() {
    assertInvalid(
        "total-queue",
        "Element never enqueued: process 1 returned 3 from the queue at 0.300 s"
            + " without a matching enqueue.",
        new Told().fail(1, "enqueue", 3).ok(1, "dequeue", null, 3));
    assertValid(
        "total-queue",
        "No element lost: 1 acknowledged element, all dequeued. 1 element came out more often than"
            + " it went in.",
        enqueued(1).ok(1, "dequeue", null, 1).ok(1, "dequeue", null, 1));
    assertValid(
        "total-queue",
        "No element lost: 0 acknowledged elements, all dequeued.",
        new Told().info(1, "enqueue", 1).ok(2, "dequeue", null, 1));
  }

  @Test
  void a_counter_stays_within_what_was_added() {
    Told story = new Told().ok(1, "add", 5, 5).invoke(2, "add", 2).info(3, "dec", null);
    assertValid(
        "counter", "No wrong sum: 1 read within bounds.", story.copy().ok(4, "read", null, 4));
    assertValid(
        "counter", "No wrong sum: 1 read within bounds.", story.copy().ok(4, "read", null, 7));
    assertInvalid(
        "counter",
        "Wrong sum: process 4 returned 8 at 0.600 s, but the sum was between 4 and 7.",
        story.copy().ok(4, "read", null, 8));
    assertInvalid(
        "counter",
        "Wrong sum: process 4 returned 3 at 0.600 s, but the sum was between 4 and 7.",
        story.copy().ok(4, "read", null, 3));
    assertUnknown("counter", "No read succeeded.", story);
    assertUnknown(
        "counter",
        "The sum is beyond 64 bits.",
        new Told()
            .info(1, "add", Long.MAX_VALUE)
            .info(2, "add", Long.MAX_VALUE)
            .ok(3, "read", null, 0));
  }

  @Test
  void only_the_unknown_dequeues_of_a_queue_that_lost_something_count() {
    Told story = new Told().on("a").ok(1, "enqueue", 7, 7).ok(1, "dequeue", null, null);
    story.on("b").ok(1, "enqueue", 8, 8).info(2, "dequeue", null).ok(1, "dequeue", null, 8);

    assertInvalid(
        "total-queue",
        "Lost element: 7 was enqueued at 0.100 s, but a was found empty and no dequeue had returned"
            + " it.",
        story);
  }

  @Test
  void ids_are_handed_out_once() {
    assertValid(
        "unique-ids",
        "No duplicate: 2 ids generated.",
        new Told().ok(1, "generate", null, "a").ok(1, "generate", null, "b"));
    assertInvalid(
        "unique-ids",
        "Duplicate id: process 1 returned \"a\" at 0.100 s and process 2 returned it again at 0.500"
            + " s.",
        new Told()
            .ok(1, "generate", null, "a")
            .ok(1, "generate", null, "b")
            .ok(2, "generate", null, "a"));
    assertInvalid(
        "unique-ids",
        "Duplicate id: process 1 returned nothing at 0.100 s and process 2 returned it again at"
            + " 0.300 s.",
        new Told().ok(1, "generate", null, null).ok(2, "generate", null, null));
    assertUnknown("unique-ids", "No generate succeeded.", new Told().info(1, "generate", null));
  }

  @Test
  void a_bank_makes_no_money() {
    Told story = new Told().ok(1, "read", null, Map.of("a", 6, "b", 4));
    assertValid(
        "bank",
        "Balances add up: 2 reads with a total of 10.",
        story.copy().ok(1, "read", null, Map.of("a", 10)));
    assertInvalid(
        "bank",
        "Wrong total: process 1 returned balances with a total of 9 at 0.300 s, but the total was"
            + " 10 at 0.100 s.",
        story.copy().ok(1, "read", null, Map.of("a", 9)));
    assertInvalid(
        "bank",
        "Negative balance: process 1 returned -1 as the balance of a at 0.300 s.",
        story.copy().ok(1, "read", null, Map.of("a", -1, "b", 11)));
    assertUnknown("bank", "No read succeeded.", new Told().fail(1, "transfer", null));
    long much = 1L << 62;
    assertInvalid(
        "bank",
        "Wrong total: process 1 returned balances with a total of 18446744073709551616 at 0.300 s,"
            + " but the total was 0 at 0.100 s.",
        new Told()
            .ok(1, "read", null, Map.of("a", 0))
            .ok(1, "read", null, Map.of("a", much, "b", much, "c", much, "d", much)));
  }

  @Test
  void stats_say_that_something_happened() {
    Told story = new Told().ok(1, "read", null, 1).fail(1, "cas", null);
    assertUnknown(
        "stats",
        "A function never succeeded: cas 0 ok, 1 fail, 0 info; read 1 ok, 0 fail, 0 info.",
        story.copy());
    assertValid(
        "stats",
        "cas 1 ok, 1 fail, 0 info; read 1 ok, 0 fail, 1 info.",
        story.copy().ok(1, "cas", null, null).invoke(1, "read", null));
    assertUnknown("stats", "There are no operations.", new Told());
  }

  @Test
  void are_found_by_name() {
    for (String name : Invariants.names()) {
      assertThat(Invariants.named(name).name()).isEqualTo(name);
      assertThat(Invariants.words(name)).isNotBlank();
    }
    assertThatThrownBy(() -> Invariants.named("nonsense"))
        .hasMessage(
            "unknown checker 'nonsense' (available: linearizability, bank, counter, echo,"
                + " final-sum, last-write-wins, lock, log, monotonic, regular, sessions, set-full, stats,"
                + " total-queue, unique-ids, watch, written, transactions)");
  }

  @Test
  void a_lock_has_one_holder_at_a_time() {
    assertValid(
        "lock",
        "One holder at a time: acquired 2 times.",
        new Told()
            .ok(0, "acquire", null, 1L)
            .fail(1, "acquire", null)
            .invoke(1, "acquire", null)
            .ok(0, "release", 1L, 1L)
            .end(1, EventType.OK, 2L)
            .ok(1, "release", 2L, 2L));
    assertInvalid(
        "lock",
        "Two holders: process 1 acquired the lock at 0.300 s, while process 0 held it from 0.100 s"
            + " until after that.",
        new Told()
            .ok(0, "acquire", null, 1L)
            .ok(1, "acquire", null, 2L)
            .ok(0, "release", 1L, 1L)
            .ok(1, "release", 2L, 2L));
  }

  @Test
  void a_client_whose_release_is_refused_had_lost_the_lock() {
    assertInvalid(
        "lock",
        "Two holders: process 1 acquired the lock at 0.300 s, while process 0 held it from 0.100 s"
            + " until after that.",
        new Told()
            .ok(0, "acquire", null, 1L)
            .ok(1, "acquire", null, 2L)
            .ok(1, "release", 2L, 2L)
            .fail(0, "release", 1L));
  }

  @Test
  void a_lock_whose_holder_never_asked_for_its_release_may_have_ended_with_the_session() {
    assertValid(
        "lock",
        "One holder at a time: acquired 2 times.",
        new Told().ok(0, "acquire", null, 1L).ok(1, "acquire", null, 2L).ok(1, "release", 2L, 2L));
  }

  @Test
  void fencing_tokens_increase() {
    assertInvalid(
        "lock",
        "Old fencing token: process 1 acquired the lock at 0.500 s with token 2, but process 0 had"
            + " got 2 at 0.100 s.",
        new Told().ok(0, "acquire", null, 2L).ok(0, "release", 2L, 2L).ok(1, "acquire", null, 2L));
    assertUnknown("lock", "No acquire succeeded.", new Told().fail(0, "acquire", null));
  }

  @Test
  void a_client_never_sees_a_smaller_number_than_before() {
    assertValid(
        "monotonic",
        "No client went back in time: 3 reads.",
        new Told()
            .ok(0, "read", null, null)
            .ok(0, "cas", Arrays.asList(null, 1L), Arrays.asList(null, 1L))
            .ok(0, "read", null, 1L)
            .ok(1, "read", null, null));
    assertInvalid(
        "monotonic",
        "Step back: process 0 showed 4 at 0.300 s, but the same client had seen 5 at 0.100 s.",
        new Told().ok(0, "cas", List.of(4L, 5L), List.of(4L, 5L)).ok(0, "read", null, 4L));
    assertUnknown("monotonic", "No read succeeded.", new Told().info(0, "read", null));
  }
}
