package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.History;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.scenario.RunOutcome;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonChoiceTests {
  private final ExplorationSpace space = DrawnSettingsTests.space("all");
  private final Shortcuts shortcuts = new Shortcuts();

  /** Returns an empty run with the given numbers of log message kinds and trace events. */
  static SimulatedTrial run(int messages, long events) {
    BitSet logged = new BitSet();
    logged.set(0, messages);
    return new SimulatedTrial(
        new History(List.of()),
        List.of(),
        new Trace("0".repeat(16), events),
        logged,
        0,
        0,
        new Verdict.Unknown("It has no history."));
  }

  private Sample add(int messages, long events) {
    return add(messages, events, Set.of(Shortcut.KEPT_CLASSES));
  }

  private Sample add(int messages, long events, Set<Shortcut> used) {
    SeedPath path = SeedPath.ofWalk(1);
    TrialPlan plan = path.plan(space);
    Sample sample =
        new Sample(
            new Strategy.Choice(path, plan), RunOutcome.of(plan, run(messages, events)), used);
    shortcuts.add(sample);
    return sample;
  }

  @Test
  void a_much_longer_run_must_have_logged_much_more() {
    add(40, 5_000);
    Sample worthIt = add(100, 10_000);
    add(110, 80_000);

    assertThat(shortcuts.last()).containsSame(worthIt);
    assertThat(shortcuts.last()).isEmpty();
  }

  @Test
  void the_first_comparison_is_due_after_32_runs() {
    IntStream.range(0, 31).forEach(any -> add(100, 10_000));
    assertThat(shortcuts.due()).isEmpty();

    add(100, 10_000);
    assertThat(shortcuts.due()).isPresent();
  }

  @Test
  void a_run_that_used_no_shortcut_is_not_compared() {
    add(100, 10_000, Set.of());

    assertThat(shortcuts.last()).isEmpty();
  }

  @Test
  void each_used_shortcut_is_compared_before_a_pass() {
    Sample slowed = add(1, 10_000, Set.of(Shortcut.WORLD));
    Sample best = add(100, 10_000);

    assertThat(shortcuts.last()).containsSame(best);
    assertThat(shortcuts.last()).containsSame(slowed);
    assertThat(shortcuts.last()).isEmpty();
  }

  @Test
  void a_search_that_is_short_of_time_compares_only_its_shortest_run() {
    Sample shortest = add(1, 5_000);
    add(100, 10_000);

    assertThat(shortcuts.cheapest()).containsSame(shortest);
    assertThat(shortcuts.hasUnchecked()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"l2, WORLD, p1", "w2, WORLD, w2", "l2, KEPT_DISKS, l2"})
  void the_probe_stands_in_only_for_a_long_walk_with_its_shortcuts(
      String walk, Shortcut used, String compared) {
    addValid("p1", Shortcut.WORLD);
    assertThat(shortcuts.hasUnchecked()).isFalse();
    addValid(walk, used, Shortcut.REUSED_CLASSES);

    assertThat(shortcuts.cheapest().orElseThrow().trial().path()).hasToString(compared);
    assertThat(shortcuts.hasUnchecked()).isFalse();
  }

  private void addValid(String seed, Shortcut... used) {
    SeedPath path = SeedPath.parse(seed);
    TrialPlan plan = path.plan(space);
    RunOutcome valid = RunOutcome.of(plan, run(1, 1).judged(new Verdict.Valid("It is empty.")));
    shortcuts.add(new Sample(new Strategy.Choice(path, plan), valid, Set.of(used)));
  }

  @Test
  void a_required_run_is_compared_besides_the_best_later_one() {
    Sample first = add(1, 10_000);
    shortcuts.requireOneSoFar();
    Sample later = add(100, 10_000);

    assertThat(shortcuts.due()).isEmpty();
    assertThat(shortcuts.last()).containsSame(first);
    assertThat(shortcuts.last()).containsSame(later);
  }
}
