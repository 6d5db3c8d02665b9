package dev.ordeal.check.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.testing.Rounds;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Compares the checker with a search through all orders. */
class JudgementTests {
  private static final int HISTORIES =
      Integer.getInteger("ordeal.transactions.histories", Rounds.of(2_000, 10_000));

  private static final List<IsolationLevel> STRONGEST_FIRST =
      Arrays.stream(IsolationLevel.values()).sorted(Comparator.reverseOrder()).toList();

  @Test
  void lists_are_judged_as_by_trying_every_order() {
    compare(seed -> RandomTransactions.history(seed, true, 3 + (int) (seed % 2)));
  }

  @Test
  void registers_are_judged_as_by_trying_every_order() {
    compare(seed -> RandomTransactions.history(seed, false, 3 + (int) (seed % 2)));
  }

  @Test
  void registers_with_versions_are_judged_as_by_trying_every_order() {
    compare(seed ->
        VersionedHistories.of(RandomTransactions.history(seed, false, 3 + (int) (seed % 2)), seed));
  }

  private static void compare(LongFunction<History> histories) {
    Map<IsolationLevel, Integer> held = new EnumMap<>(IsolationLevel.class);
    for (long seed = 0; seed < HISTORIES; seed++) {
      History history = histories.apply(seed);
      Judgement judgement = new Judgement(history.calls(), () -> false);
      for (IsolationLevel level : STRONGEST_FIRST) {
        boolean holds =
            STRONGEST_FIRST.stream()
                    .anyMatch(other ->
                        other != level
                            && other.implies(level)
                            && judgement.of(other).order() != null)
                || IsolationOracle.holds(level, history);
        Decision decision = judgement.of(level);
        assertThat(decision.open()).as("seed %d, %s", seed, level.word()).isNull();
        assertThat(decision.order() != null)
            .as("seed %d, %s: %s\n%s", seed, level.word(), decision, history.events())
            .isEqualTo(holds);
        held.merge(level, holds ? 1 : 0, Integer::sum);
      }
    }
    // Both answers must be common, or the comparison says little.
    assertThat(held.values()).allMatch(count -> count > HISTORIES / 10 && count < HISTORIES);
  }
}
