package dev.ordeal.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FinalSumsTests {

  /** Compares with the sums of all subsets of what may have been added. */
  @Test
  void a_final_read_is_what_was_added_and_any_of_what_may_have_been() {
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Told told = new Told();
      long sure = 0;
      List<Long> unknown = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        long delta = random.nextLong(-5, 5);
        if (random.nextBoolean()) {
          told.ok("add", delta, delta);
          sure += delta;
        } else {
          told.info("add", delta);
          unknown.add(delta);
        }
      }
      Set<Long> possible = new HashSet<>();
      for (int subset = 0; subset < 1 << unknown.size(); subset++) {
        long sum = sure;
        for (int i = 0; i < unknown.size(); i++) {
          sum += (subset >> i & 1) * unknown.get(i);
        }
        possible.add(sum);
      }
      long read = sure + random.nextLong(-12, 12);

      told.ok("final-read", null, read);

      assertThat(told.judgedBy("final-sum"))
          .as("seed %s", seed)
          .startsWith(possible.contains(read) ? "valid" : "invalid");
    }
  }

  @Test
  void reads_before_the_end_may_be_stale_and_prove_nothing() {
    Told told = new Told().ok("add", 3L, 3L).ok("read", null, 0L);

    assertThat(told.judgedBy("final-sum")).startsWith("unknown: No final read succeeded.");
    assertThat(told.ok("final-read", null, 0L).judgedBy("final-sum"))
        .isEqualTo("invalid: Wrong final sum: process 4 returned 0 at 0.500 s, but the sum was 3.");
  }

  @Test
  void an_echo_returns_what_was_sent() {
    Told told = new Told().ok("echo", "a", "a");

    assertThat(told.judgedBy("echo")).isEqualTo("valid: No wrong echo: 1 answer.");
    assertThat(told.ok("echo", "b", "a").judgedBy("echo")).startsWith("invalid: Wrong echo: ");
  }

  @Test
  void enough_operations_succeed() {
    Told told = new Told().ok("echo", "a", "a").info("echo", "b");

    assertThat(told.judgedBy(new AvailabilityChecker(Invariants.named("echo"), 0.5)))
        .startsWith("valid");
    assertThat(told.judgedBy(new AvailabilityChecker(Invariants.named("echo"), 1)))
        .startsWith("invalid: Not available enough: 1 of 2 operations succeeded, and all must.");
  }

  @Test
  void a_broadcast_takes_until_no_read_misses_it() {
    Told told =
        new Told()
            .ok("broadcast", 1L, 1L)
            .ok("read", null, List.of())
            .ok("read", null, List.of(1L));

    assertThat(told.judgedBy(new BroadcastLatency(Invariants.named("set-full"))))
        .startsWith("valid: No element lost")
        .contains("Latency: median 100 ms, maximum 100 ms");
  }
}
