package dev.ordeal.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogsTests {
  private static final String LOG = "0";

  private static Told sent(int messages) {
    Told told = new Told();
    for (long i = 0; i < messages; i++) {
      told.ok("send", List.of(LOG, 10 + i), List.of(LOG, i, 10 + i));
    }
    return told;
  }

  private static Map<String, Object> from(long offset) {
    return Map.of(LOG, offset);
  }

  /** Returns what a poll gives: pairs of an offset and a message. */
  private static Map<String, Object> polled(long... offsetsAndMessages) {
    List<Object> pairs = new ArrayList<>();
    for (int i = 0; i < offsetsAndMessages.length; i += 2) {
      pairs.add(List.of(offsetsAndMessages[i], offsetsAndMessages[i + 1]));
    }
    return Map.of(LOG, pairs);
  }

  private static void assertJudged(String words, Told told) {
    assertThat(told.judgedBy("log")).startsWith(words);
  }

  @Test
  void a_poll_may_stop_early_but_not_leave_out_a_message() {
    assertJudged("valid", sent(3).ok("poll", from(0), polled(0, 10, 1, 11)));
    assertJudged(
        "valid", sent(3).ok("poll", from(1), polled(1, 11)).ok("poll", from(0), polled(0, 10)));
    assertJudged(
        "invalid: Skipped message",
        sent(3).ok("poll", from(0), polled(0, 10, 2, 12)).ok("poll", from(1), polled(1, 11)));
    assertJudged(
        "invalid: Poll went back", sent(3).ok("poll", from(0), polled(0, 10, 1, 11, 0, 10)));
    assertJudged("invalid: Poll went back", sent(3).ok("poll", from(1), polled(0, 10, 1, 11)));
  }

  @Test
  void a_message_is_lost_if_only_later_ones_were_polled() {
    assertJudged("invalid: Lost message", sent(3).ok("poll", from(1), polled(1, 11)));
    assertJudged("unknown", sent(3).ok("poll", from(0), polled()));
  }

  @Test
  void offsets_and_messages_belong_together() {
    assertJudged(
        "invalid: Two messages at one offset",
        sent(1).ok("send", List.of(LOG, 9L), List.of(LOG, 0L, 9L)));
    assertJudged(
        "invalid: One message at two offsets", sent(1).ok("poll", from(0), polled(0, 10, 1, 10)));
  }

  @Test
  void a_commit_is_not_forgotten_and_not_made_up() {
    Told polled = sent(2).ok("poll", from(0), polled(0, 10, 1, 11));

    assertJudged(
        "valid",
        polled.ok("commit", from(1), from(1)).ok("committed", List.of(LOG), Map.of(LOG, 1L)));
    assertJudged("invalid: Lost commit", polled.ok("committed", List.of(LOG), Map.of(LOG, 0L)));
    assertJudged(
        "invalid: Offset never committed",
        sent(2).ok("poll", from(0), polled(0, 10)).ok("committed", List.of(LOG), Map.of(LOG, 1L)));
  }

  @Test
  void the_committed_offset_may_be_0_before_the_first_commit() {
    assertJudged(
        "valid",
        sent(1).ok("poll", from(0), polled(0, 10)).ok("committed", List.of(LOG), Map.of(LOG, 0L)));
  }

  @Test
  void an_aborted_message_is_never_polled_and_a_committed_one_never_skipped() {
    List<List<Object>> two = List.of(List.of(LOG, 20L), List.of(LOG, 21L));
    Map<String, Object> all = polled(0, 10, 1, 20, 2, 21);
    Told committed =
        sent(1).ok("transact", two, List.of(List.of(LOG, 1L, 20L), List.of(LOG, 2L, 21L)));
    assertJudged("valid", committed.copy().ok("poll", from(0), all));
    assertJudged(
        "valid",
        committed
            .copy()
            .info("transact", List.of(List.of(LOG, 22L)))
            .ok("poll", from(0), all)
            .ok("poll", from(3), polled(4, 22)));
    assertJudged(
        "unknown: No poll reached the last 2", committed.copy().ok("poll", from(0), polled(0, 10)));
    assertJudged("invalid: Skipped message", committed.ok("poll", from(0), polled(0, 10, 2, 21)));
    assertJudged(
        "unknown: No transaction succeeded",
        sent(1).info("transact", two).ok("poll", from(0), all));
    assertJudged("valid", sent(1).ok("abort", two, two).ok("poll", from(0), polled(0, 10)));
    assertJudged(
        "invalid: Aborted message polled", sent(1).ok("abort", two, two).ok("poll", from(0), all));
    assertJudged(
        "invalid: Aborted message polled", sent(1).info("abort", two).ok("poll", from(0), all));
    assertJudged(
        "invalid: Failed message polled",
        sent(1).fail(9, "transact", two).ok("poll", from(0), all));
  }
}
