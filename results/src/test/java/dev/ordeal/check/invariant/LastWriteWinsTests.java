package dev.ordeal.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Holds the checker of last-write-wins stores to histories made by hand. */
class LastWriteWinsTests {

  private static final String VALID =
      "valid: The highest stamp won and 2 nodes agreed in the end: ";

  private static List<Object> shown(Object value, int time, String acceptedBy, String replica) {
    return Arrays.asList(value, time == 0 ? null : List.of((long) time, 0L, acceptedBy), replica);
  }

  private static List<Object> n1(Object value, int time) {
    return shown(value, time, "n1", "n1");
  }

  private static List<Object> n2(Object value, int time) {
    return shown(value, time, "n1", "n2");
  }

  private static Told story() {
    return new Told().on("k").ok(1, "eventual-write", 5L, n1(5L, 10));
  }

  private static Told read(Told story, int process, Object result) {
    return story.ok(process, "eventual-read", null, result);
  }

  /** Adds a final read of each of two replicas. */
  private static String end(Told story, Object first, Object second) {
    return story
        .ok(8, "eventual-final-read", null, first)
        .ok(9, "eventual-final-read", null, second)
        .judgedBy(Invariants.named("last-write-wins"));
  }

  @Test
  void stale_reads_are_allowed_as_long_as_all_agree_in_the_end() {
    assertThat(end(read(story(), 2, n2(null, 0)), n1(5L, 10), n2(5L, 10)))
        .isEqualTo(VALID + "3 reads.");
  }

  @Test
  void a_deleted_key_may_have_a_stamp_or_none() {
    Told story = story().ok(1, "eventual-delete", null, n1(null, 11));

    assertThat(end(story.copy().on("k"), n1(null, 11), n2(null, 0))).startsWith(VALID);
    assertThat(end(story, n1(null, 11), n2(5L, 10)))
        .isEqualTo(
            "invalid: Stale replica: in the end process 9 returned k = 5, but the deletion of k"
                + " through process 1 had a higher stamp, and process 8 was up to date; Ordeal"
                + " watched until 400 ms after that write.");
    assertThat(end(story().ok(1, "eventual-delete", null, n1(null, 11)), n1(5L, 10), n2(5L, 10)))
        .startsWith(
            "invalid: Lost write: in the end process 8 returned k = 5, but the deletion of k");
  }

  @Test
  void a_write_of_unknown_outcome_may_show_later() {
    Told story = story().info(3, "eventual-write", 6L);

    assertThat(end(story.copy().on("k"), n1(6L, 12), n2(6L, 12))).startsWith(VALID);
    assertThat(end(story, n1(5L, 10), n2(5L, 10))).startsWith(VALID);
  }

  @Test
  void a_value_that_nobody_wrote_is_invented() {
    assertThat(end(story().fail(3, "eventual-write", 6L), n1(6L, 12), n2(6L, 12)))
        .startsWith("invalid: Invented value: process 8 returned k = 6 at 0.500 s, which no write");
    assertThat(end(story(), n1(5L, 9), n2(5L, 10))).startsWith("invalid: Invented value: ");
  }

  @Test
  void replicas_that_disagree_are_found_even_if_the_stamps_are_equal() {
    Told story = story().info(3, "eventual-write", 6L).info(4, "eventual-write", 7L);

    assertThat(end(story, n1(6L, 12), n2(7L, 12)))
        .isEqualTo(
            "invalid: No convergence: in the end process 8 returned k = 6, but process 9 returned"
                + " k = 7.");
  }

  @Test
  void an_acknowledged_write_must_not_be_lost_unless_its_replica_never_returns() {
    Told story = story().ok(2, "eventual-write", 6L, shown(6L, 12, "n3", "n3"));

    assertThat(end(story.copy().on("k"), n1(5L, 10), n2(5L, 10))).startsWith(VALID);
    assertThat(end(story, n1(5L, 10), shown(5L, 10, "n1", "n3"))).startsWith("invalid: Lost write");
    assertThat(end(story(), n1(null, 0), n2(null, 0))).startsWith("invalid: Lost write");
  }

  @Test
  void a_client_that_stays_with_a_replica_never_goes_back() {
    Told newer = story().ok(1, "eventual-write", 6L, n1(6L, 12));

    assertThat(end(read(newer.copy().on("k"), 1, n2(5L, 10)), n1(6L, 12), n2(6L, 12)))
        .startsWith(VALID);
    assertThat(end(read(newer, 1, n1(5L, 10)), n1(6L, 12), n2(6L, 12)))
        .startsWith("invalid: Step back: process 1 returned k = 5");
  }

  @Test
  void a_write_that_is_stamped_before_what_its_client_has_seen_is_lost() {
    Told story = story().ok(1, "eventual-write", 6L, n1(6L, 7));

    assertThat(end(story, n1(5L, 10), n2(5L, 10)))
        .startsWith(
            "invalid: Lost write: the write of k = 6 through process 1 was acknowledged at 0.300 s,"
                + " but stamped before 5, which the same client had seen at 0.100 s.");
  }

  @Test
  void one_replica_alone_proves_nothing() {
    assertThat(end(story(), n1(5L, 10), n1(5L, 10)))
        .isEqualTo(
            "unknown: Final reads of two replicas are needed to see whether they agree, but only"
                + " one answered any.");
  }

  @Test
  void results_without_a_stamp_and_other_operations_are_refused() {
    assertThatThrownBy(() -> end(story(), 5L, 5L)).hasMessageContaining("[value, stamp, replica]");
    assertThatThrownBy(() -> end(story().ok(1, "write", 1L, 1L), n1(5L, 10), n2(5L, 10)))
        .hasMessageContaining("last-write-wins judges eventual-write");
  }
}
