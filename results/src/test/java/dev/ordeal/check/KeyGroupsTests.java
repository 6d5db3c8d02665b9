package dev.ordeal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.history.KeyGroups;
import dev.ordeal.model.CasRegister;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a history that is checked a group of keys at a time with the same one in memory. */
class KeyGroupsTests {
  private static final Budget BUDGET = new Budget(Duration.ofSeconds(30));

  @TempDir private Path directory;

  private Path write(int seed, History history) throws IOException {
    Path file = directory.resolve(seed + ".jsonl");
    try (HistoryWriter writer = JsonlHistory.writer(file)) {
      for (Event event : history.events()) {
        writer.append(event);
      }
    }
    return file;
  }

  private static History random(int seed) {
    Random random = new Random(seed);
    History history = new RandomHistory(random, 5, 1 + random.nextInt(8), 4, 0.05).operations(60);
    return seed % 3 == 0 ? history : RandomHistory.corrupted(history, random, 4);
  }

  @Test
  void the_verdict_does_not_depend_on_the_groups() throws Exception {
    Linearizability checker = new Linearizability(new CasRegister());
    Set<Verdict.Status> seen = EnumSet.noneOf(Verdict.Status.class);
    for (int seed = 0; seed < 60; seed++) {
      History history = random(seed);
      Verdict whole = checker.check(history, BUDGET);
      seen.add(whole.status());
      Path file = write(seed, history);
      for (int mostEvents : new int[] {1, 50, 1_000}) {
        Verdict grouped = checker.checkGroups(KeyGroups.of(file, mostEvents, event -> {}), BUDGET);

        assertThat(grouped.status()).as("seed %d", seed).isEqualTo(whole.status());
        assertThat(grouped.reason()).isEqualTo(whole.reason());
        assertThat(grouped.findings().operations()).isEqualTo(whole.findings().operations());
        assertThat(grouped.findings().keys())
            .extracting(KeyResult::key)
            .isEqualTo(whole.findings().keys().stream().map(KeyResult::key).toList());
        if (whole instanceof Verdict.Invalid invalid) {
          assertThat(((Verdict.Invalid) grouped).counterexample().unplaced())
              .isEqualTo(invalid.counterexample().unplaced());
        }
      }
    }
    assertThat(seen).contains(Verdict.Status.VALID, Verdict.Status.INVALID);
  }

  @Test
  void each_call_is_in_one_group_and_only_a_large_key_makes_a_large_group() throws Exception {
    for (int seed = 0; seed < 50; seed++) {
      History history = random(seed);
      List<Event> heard = new ArrayList<>();
      List<Call> calls = new ArrayList<>();

      for (Calls group : KeyGroups.of(write(seed, history), 40, heard::add)) {
        if (group.stream().map(call -> call.operation().key()).distinct().count() > 1) {
          long open = group.stream().filter(call -> call.outcome() == Call.Outcome.OPEN).count();
          assertThat(2L * group.size() - open).isLessThanOrEqualTo(40);
        }
        calls.addAll(group);
      }

      calls.sort(Comparator.comparingLong(Call::callIndex));
      assertThat(calls).isEqualTo(history.calls());
      assertThat(heard).isEqualTo(history.events());
    }
  }
}
