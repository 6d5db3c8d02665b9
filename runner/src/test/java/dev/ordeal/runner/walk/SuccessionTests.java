package dev.ordeal.runner.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuccessionTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          votes in flight        | await-election (n.) n.;hop;cut \\1;
          a voter restarts       | await-election (n.) (n.);hop;hop;cut \\1;write \\1: k1 7;(send write \\1;(wait[^;]*;)?)+(pause \\1;)?delay[^;]*;kill \\2;
          a simultaneous start   | kill (n. n.);back \\1;hop;await-election
          a read in a takeover   | await-election (n.) n.;hop;delay[^;]*;await-read \\1 n.;
          a paused lone leader   | cut (n.);write \\1: k1 7;[^p]*send write \\1;pause \\1;
          a read during a pause  | pause (n.);((?!back[^;]*\\1).)*;write n.;read \\1;
          uncommitted writes     | cut (n.);write \\1: k1 7;(send write \\1;){6}wait 0.005s;(send write \\1;){6}
          """)
  void rounds_often_reach(String state, String steps) {
    assertThat(rounds("walk,kill,partition,pause,delay", Way.KILL, Way.CUT, Way.PAUSE))
        .as(state)
        .filteredOn(Pattern.compile(steps).asPredicate())
        .hasSizeGreaterThan(10);
  }

  @Test
  void a_new_leader_is_often_read_while_slow_disks_hold_up_its_first_commit() {
    assertThat(rounds("walk,partition,delay,disk:slow", Way.CUT))
        .filteredOn(
            Pattern.compile(
                    "await-election (n.) (n.);hop;delay[^;]*;slow-disk \\1 \\2 0.04s;await-read")
                .asPredicate())
        .hasSizeGreaterThan(10);
  }

  @Test
  void the_half_of_a_long_walk_without_restarts_gets_none() {
    assertThat(String.join(";", rounds("walk:long,kill,power,partition", Way.CUT)))
        .contains("cut")
        .doesNotContain("kill", "power");
  }

  @Test
  void uses_only_the_faults_of_its_walk() {
    assertThat(String.join(";", rounds("walk,kill", Way.KILL)))
        .contains("kill")
        .doesNotContain("cut", "pause", "power", "delay");
  }

  /** Also checks that no spare node can repair anything between the terms. */
  private static List<String> rounds(String nemesis, Way... allowed) {
    List<String> rounds = new ArrayList<>();
    for (long seed = 1; seed <= 200; seed++) {
      FakeCluster cluster = new FakeCluster(NODES, List.of());
      StepDraw draw =
          new StepDraw(
              new RandomWalk(NODES, List.of(NODES), WalkText.parse(nemesis).orElseThrow(), 0, seed),
              cluster);
      draw.allowOnly(List.of(allowed));
      Succession round =
          new Succession(
              NODES, cluster, draw, order -> order.subList(0, 2), Term.drawSequence(draw));
      round.more().forEach(cluster::take);
      StringBuilder lines = new StringBuilder();
      for (List<WalkStep> steps = round.more(); !steps.isEmpty(); steps = round.more()) {
        assertThat(lines.isEmpty() || cluster.in().size() < 3).isTrue();
        for (WalkStep step : steps) {
          cluster.take(step);
          lines.append(StepText.of(step).replace("wait 0.05s", "hop")).append(';');
        }
      }
      rounds.add(lines.toString());
    }
    return rounds;
  }
}
