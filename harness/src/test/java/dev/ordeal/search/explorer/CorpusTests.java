package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CorpusTests {
  private static final int STATES = 1 << 15;

  @Test
  @Tag("search")
  void nothing_grows_for_ever_over_a_million_trials_of_which_most_see_something_new() {
    Corpus corpus = new Corpus(1);
    SplittableRandom random = new SplittableRandom(7);
    int waiting = 0;
    int deepest = 0;
    long fresh = 0;
    for (int trial = 0; trial < 1_000_000; trial++) {
      SeedPath next = corpus.next();
      deepest = Math.max(deepest, next.changes().size());
      fresh += next.changes().isEmpty() ? 1 : 0;
      BitSet coverage = new BitSet();
      // Later ones see mostly what was seen, as in an exploration.
      coverage.set(random.nextInt(1 + Math.min(STATES - 1, trial / 2)));
      corpus.add(next, coverage);
      waiting = Math.max(waiting, corpus.waiting());
    }
    assertThat(waiting).isBetween(9_000, 10_000);
    assertThat(deepest).isBetween(1, 50);
    assertThat(corpus.states()).isBetween(30_000, STATES);
    assertThat(fresh).isBetween(500_000L, 999_999L);
  }

  @Test
  void a_line_ends_when_its_name_is_long_even_if_it_goes_on_seeing_something_new() {
    Corpus corpus = new Corpus(1);
    int deepest = 0;
    for (int trial = 0; trial < 1_000; trial++) {
      SeedPath next = corpus.next();
      deepest = Math.max(deepest, next.changes().size());
      BitSet coverage = new BitSet();
      // Only the first fresh one sees anything new; and then each change of it does.
      coverage.set(next.changes().isEmpty() ? 0 : trial);
      corpus.add(next, coverage);
    }
    assertThat(deepest).isEqualTo(50);
  }

  @Test
  void earlier_trials_come_first_and_those_of_no_use_are_dropped() {
    List<SeedPath> earlier = Stream.of("8.1", "9", "10").map(SeedPath::parse).toList();
    Corpus corpus = new Corpus(1, 3, earlier);
    BitSet coverage = new BitSet();
    coverage.set(3);

    assertThat(corpus.next()).hasToString("8.1");
    corpus.add(SeedPath.parse("8.1"), coverage);
    assertThat(corpus.next()).hasToString("9");
    corpus.add(SeedPath.parse("9"), coverage);

    assertThat(corpus.fruitful()).extracting(SeedPath::toString).containsExactly("10", "8.1");
  }

  @Test
  void machines_that_share_a_first_seed_try_different_ones() {
    Set<String> tried = new HashSet<>();
    for (int machine = 0; machine < 3; machine++) {
      Corpus corpus = new Corpus(1 + machine, 3, List.of());
      for (int trial = 0; trial < 10; trial++) {
        tried.add(corpus.next().toString());
      }
    }
    assertThat(tried).hasSize(30).contains("1", "30");
  }

  @Test
  void what_saw_something_new_is_changed_and_every_other_trial_is_fresh_all_the_same() {
    Corpus corpus = new Corpus(5);
    BitSet coverage = new BitSet();
    coverage.set(3);
    corpus.add(corpus.next(), coverage);
    Set<String> tried = new HashSet<>();
    for (int trial = 0; trial < 4; trial++) {
      SeedPath next = corpus.next();
      corpus.add(next, coverage);
      tried.add(next.toString());
    }
    assertThat(tried).containsExactlyInAnyOrder("5.3", "5.2", "6", "7");
  }

  @Test
  void a_walk_joins_the_corpus_but_is_not_mutated() {
    Corpus corpus = new Corpus(1);

    corpus.add(corpus.fresh(SeedPath.Kind.WALK), BitSet.valueOf(new long[] {1}));

    assertThat(corpus.fruitful()).map(SeedPath::toString).containsExactly("w1");
    assertThat(corpus.waiting()).isZero();
  }

  @Test
  void earlier_trials_can_take_turns_with_new_ones() {
    Corpus corpus = new Corpus(1, 1, List.of(SeedPath.of(8), SeedPath.of(9)));
    corpus.alternate();

    assertThat(Stream.generate(corpus::next).limit(5).map(SeedPath::seed))
        .containsExactly(8L, 1L, 9L, 2L, 3L);
  }
}
