package dev.ordeal.runner.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundsTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private final FakeCluster cluster = new FakeCluster(NODES, List.of());

  private List<String> lines(String nemesis, long seed, int refusesFrom) {
    Walk.Steps steps =
        new RandomWalk(NODES, List.of(NODES), WalkText.parse(nemesis).orElseThrow(), 1, seed)
            .begin(cluster);
    List<String> lines = new ArrayList<>();
    for (Optional<WalkStep> step = steps.next(); step.isPresent(); step = steps.next()) {
      cluster.take(step.get());
      lines.add(StepText.of(step.get()));
      if (lines.size() == refusesFrom) {
        cluster.refuseWrites();
      }
    }
    return lines;
  }

  @Test
  void a_walk_that_cannot_write_ends_all_faults_and_then_itself() {
    List<String> lines = lines("walk:100,kill", 1, 5);

    assertThat(lines).hasSizeLessThan(25);
    assertThat(String.join(";", lines)).matches(".*;fast;(back[^;]*;read[^;]*;)?write[^;]*");
    assertThat(cluster.in()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void a_long_walk_spends_half_of_its_cost_on_starts(long seed) {
    WalkText text = WalkText.parse("walk:long,kill,partition,pause").orElseThrow();
    Walk.Steps steps = new RandomWalk(NODES, List.of(NODES), text, 1, seed).begin(cluster);
    long ofRestarts = WalkText.COST_OF_LONG;
    cluster.spend(ofRestarts);
    for (Optional<WalkStep> step = steps.next(); step.isPresent(); step = steps.next()) {
      cluster.take(step.get());
      if (step.get() instanceof WalkStep.Out fault) {
        boolean isKill = fault.way() == WalkStep.Way.KILL;
        long cost = WalkText.COST_OF_LONG / (isKill ? 12 : 24);
        cluster.spend(cost);
        ofRestarts += isKill ? cost : 0;
      }
    }

    // Each half finishes its last round, which can have five terms.
    assertThat((double) cluster.cost() / WalkText.COST_OF_LONG).isBetween(3.0, 3.5);
    assertThat((double) ofRestarts / cluster.cost()).isBetween(0.4, 0.6);
  }

  /** The cluster stops serving once two nodes have been out, until all are back. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void a_long_walk_spends_little_on_a_cluster_that_does_not_answer(long seed) {
    WalkText text = WalkText.parse("walk:long,kill,partition").orElseThrow();
    Walk.Steps steps = new RandomWalk(NODES, List.of(NODES), text, 1, seed).begin(cluster);
    Set<String> behind = new HashSet<>();
    long waiting = 0;
    for (Optional<WalkStep> step = steps.next(); step.isPresent(); step = steps.next()) {
      cluster.take(step.get());
      if (step.get() instanceof WalkStep.Out) {
        behind.addAll(step.get().nodes());
        cluster.spend(10_000);
      } else if (cluster.in().containsAll(NODES)) {
        behind.clear();
      }
      cluster.leaveUnanswered(
          behind.size() > 1
              && (step.get() instanceof WalkStep.Read || step.get() instanceof WalkStep.Write));
      long cost = cluster.unanswered() ? 20_000L * step.get().nodes().size() : 0;
      cluster.spend(cost);
      waiting += cost;
    }

    assertThat((double) waiting / cluster.cost()).isBetween(0.05, 0.2);
  }

  @Test
  void a_long_walk_ends_where_no_cost_is_counted() {
    assertThat(lines("walk:long,kill", 1, 0))
        .filteredOn(line -> line.startsWith("kill "))
        .hasSizeBetween(60, 240);
  }

  @Test
  void many_walks_of_elections_write_to_a_candidate_whose_votes_came_late() {
    Pattern lateVotes =
        Pattern.compile(
            "cut (?<behind>n.);write n2;wait 0.05s;cut n2;delay[^;]*;back \\k<behind>;wait 0.05s;"
                + "await-election (?<candidate>n.) n.;wait 0.05s;cut \\k<candidate>;"
                + ".*;back \\k<candidate>;wait 0.25s;send write \\k<candidate>;");

    assertThat(
            LongStream.range(0, 100)
                .mapToObj(
                    seed -> new RoundsTests().lines("walk:elections,partition,delay", seed, 0))
                .map(lines -> String.join(";", lines)))
        .filteredOn(lateVotes.asPredicate())
        .hasSizeGreaterThan(30);
  }

  @Test
  void many_walks_of_elections_let_two_candidates_ask_one_voter_that_is_behind() {
    Pattern rivals =
        Pattern.compile(
            "kill (?<voter>n.);write n2;kill (?<one>n.) (?<other>n.);back \\k<voter>;wait 2s;"
                + "pause \\k<voter>;partition (?!\\k<voter>)n. deaf to (?!\\k<voter>)n.;[^;]*;"
                + "back \\k<one> \\k<other>;(wait 2s;)+back \\k<voter>;wait 2s;send write n. n.;");

    assertThat(
            LongStream.range(0, 100)
                .mapToObj(
                    seed -> new RoundsTests().lines("walk:elections,kill,partition,pause", seed, 0))
                .map(lines -> String.join(";", lines)))
        .filteredOn(rivals.asPredicate())
        .hasSizeGreaterThan(30);
  }

  @Test
  void many_walks_of_elections_cut_a_new_leader_off_as_soon_as_it_has_confirmed_a_write() {
    Pattern shortTerm =
        Pattern.compile("await-election (n.) n.;wait 0.05s;[^;]*;write \\1;cut \\1;");

    assertThat(
            LongStream.range(0, 100)
                .mapToObj(
                    seed -> new RoundsTests().lines("walk:elections,partition,delay", seed, 0))
                .map(lines -> String.join(";", lines)))
        .filteredOn(shortTerm.asPredicate())
        .hasSizeGreaterThan(20);
  }

  @Test
  void a_minority_misses_the_burst_of_writes() {
    assertThat(String.join(";", lines("walk:2,kill,load:70", 1, 0)))
        .containsPattern("kill (n.);load( (?!\\1)n.){2} 70;(write( (?!\\1)n.){2};){12}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"load n1", "load n1 0", "load n1 1000000", "load"})
  void a_burst_needs_its_number_of_writes(String line) {
    assertThatThrownBy(() -> StepText.read(line, NODES)).hasMessageContaining("'load n1 n2 100'");
  }
}
