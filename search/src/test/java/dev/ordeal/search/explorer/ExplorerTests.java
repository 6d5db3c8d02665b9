package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.scenario.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplorerTests {
  private static final Failure STALE = new Failure("nonlinearizable-read", "Stale read");
  private static final Failure LOST = new Failure("nonlinearizable-read", "Lost write", "lost");
  private static final Failure NO_START = new Failure("cannot-start", "n1 exited");

  @Test
  void a_stale_read_does_not_end_the_search_for_a_lost_write() {
    assertThat(isEnough(Duration.ofMinutes(4), STALE, NO_START)).isFalse();
    assertThat(isEnough(Duration.ofSeconds(1), STALE, NO_START, LOST)).isTrue();
  }

  @Test
  void after_a_lost_write_it_looks_for_another_kind_only_for_a_while() {
    assertThat(isEnough(Duration.ofSeconds(1), LOST, STALE)).isFalse();
    assertThat(isEnough(Duration.ofSeconds(16), LOST)).isTrue();
  }

  private static boolean isEnough(Duration since, Failure... failures) {
    List<Finding> findings =
        Stream.of(failures)
            .map(each -> new Finding(SeedPath.ofWalk(1), each, Finding.Catcher.CHECKER, 1, 0))
            .toList();
    return Explorer.hasBothKinds(new ExplorationProgress(1, 0, 0, since.toNanos(), 0, 1, findings));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, false", "4, 2, true", "5, 3, false"})
  void a_search_is_decided_unless_most_trials_lack_a_verdict(
      long trials, long undecided, boolean decided) {
    Coverage coverage = new Coverage(0, undecided, List.of(), new TreeSet<>(), new TreeSet<>());

    assertThat(
            new ExplorationProgress(trials, 0, 0, 0, 0, 0, List.of(), coverage, Optional.empty())
                .isDecided())
        .isEqualTo(decided);
  }
}
