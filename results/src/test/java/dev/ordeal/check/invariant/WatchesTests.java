package dev.ordeal.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.EventType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class WatchesTests {
  private static Map<String, Object> got(long after, long upTo, List<List<Long>> changes) {
    return Map.of("after", after, "up-to", upTo, "changes", changes);
  }

  /** A correct store. Changes overlap, fail, or take effect long after their client gave up. */
  private static final class Store {
    final Told told = new Told();
    final List<List<Long>> log = new ArrayList<>();
    private final SplittableRandom random;
    private final List<Runnable> due = new ArrayList<>();
    private long revision;

    Store(SplittableRandom random) {
      this.random = random;
      for (int process = 0; process < 150; process++) {
        switch (random.nextInt(due.isEmpty() ? 2 : 4)) {
          case 0 -> change(10_000 + process, random.nextInt(3) == 0 ? null : (long) process);
          case 1 -> watch();
          default -> due.remove(random.nextInt(due.size())).run();
        }
      }
      told.ok("watch", 0L, got(0, revision, log));
    }

    private void change(int process, Long value) {
      switch (random.nextInt(6)) {
        case 0 -> told.fail(process, "change", value);
        case 1 -> told.info(process, "change", value);
        case 2 -> {
          told.info(process, "change", value);
          due.add(() -> apply(value));
        }
        default -> {
          told.invoke(process, "change", value);
          due.add(() -> {
            Long at = apply(value);
            due.add(() -> told.end(process, EventType.OK, at));
          });
        }
      }
    }

    private Long apply(Long value) {
      if (value == null && (log.isEmpty() || log.get(log.size() - 1).get(1) == null)) {
        return null;
      }
      revision += 1 + random.nextInt(3);
      log.add(Arrays.asList(revision, value));
      return revision;
    }

    private void watch() {
      long asked = random.nextLong(revision + 1);
      long after = random.nextBoolean() ? asked : random.nextLong(asked, revision + 1);
      long upTo = random.nextLong(after, revision + 1);
      told.ok(
          "watch",
          asked,
          got(
              after,
              upTo,
              log.stream().filter(each -> each.get(0) > after && each.get(0) <= upTo).toList()));
    }

    String judgedWith(Consumer<List<List<Long>>> damage) {
      List<List<Long>> changes = new ArrayList<>(log);
      damage.accept(changes);
      return told.copy().ok("watch", 0L, got(0, revision, changes)).judgedBy("watch");
    }
  }

  @Test
  void a_correct_store_is_valid_and_any_damage_to_a_watch_is_named() {
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Store store = new Store(random);
      int at = random.nextInt(store.log.size() - 1);

      assertThat(store.judgedWith(all -> {})).startsWith("valid");
      assertThat(store.judgedWith(all -> all.remove(at + 1))).startsWith("invalid: Missed change");
      assertThat(store.judgedWith(all -> all.add(all.get(at))))
          .startsWith("invalid: Repeated change");
      assertThat(store.judgedWith(all -> Collections.swap(all, at, at + 1)))
          .startsWith("invalid: Change out of order");
      assertThat(store.judgedWith(all -> all.set(at, List.of(all.get(at).get(0), -1L))))
          .startsWith("invalid: Two changes at one revision");
      assertThat(store.judgedWith(all -> all.add(List.of(9_999L, -1L))))
          .startsWith("invalid: Change never made");
    }
  }

  @Test
  void a_failed_change_never_shows_and_one_of_unknown_outcome_at_most_once() {
    assertThat(
            new Told()
                .fail(9, "change", 1L)
                .ok("watch", 0L, got(0, 2, List.of(List.of(2L, 1L))))
                .judgedBy("watch"))
        .startsWith("invalid: Change never made");
    assertThat(
            new Told()
                .info("change", 1L)
                .ok("watch", 0L, got(0, 3, List.of(List.of(2L, 1L), List.of(3L, 1L))))
                .judgedBy("watch"))
        .startsWith("invalid: Change never made");
  }

  @Test
  void revisions_grow_and_silent_watches_prove_nothing() {
    Told one = new Told().ok("change", 1L, 5L);
    assertThat(one.copy().ok("change", 2L, 4L).judgedBy("watch"))
        .startsWith("invalid: Revision went back");
    assertThat(one.copy().ok("watch", 5L, got(5, 0, List.of())).judgedBy("watch"))
        .startsWith("invalid: Revision went back");
    assertThat(one.copy().ok("watch", 0L, got(0, 0, List.of())).judgedBy("watch"))
        .startsWith("unknown");
    assertThat(
            one.copy()
                .ok("change", 2L, 6L)
                .ok("watch", 0L, got(0, 5, List.of(List.of(5L, 1L))))
                .judgedBy("watch"))
        .isEqualTo("unknown: No watch of any node got the last change.");
    assertThatThrownBy(() -> one.ok("watch", 0L, 7L).judgedBy("watch"))
        .hasMessageContaining("after, up-to and changes");
  }
}
