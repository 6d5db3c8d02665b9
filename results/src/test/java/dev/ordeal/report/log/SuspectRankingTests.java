package dev.ordeal.report.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.log.SuspectRanking.Suspect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SuspectRankingTests {
  private static LogLine line(long seconds, String node, LogLine.Level level, String text) {
    return new LogLine(seconds * 1_000_000_000, node, level, "", text, "");
  }

  /** Returns the same warnings in each run, but with other numbers and mostly on other nodes. */
  private static List<LogLine> noise(Random random) {
    List<LogLine> lines = new ArrayList<>();
    for (char kind = 'a'; kind <= 'z'; kind++) {
      String text =
          kind + " took " + random.nextInt(999) + " ms, id 0x" + random.nextInt(999) + "f";
      lines.add(line(random.nextInt(60), "n" + random.nextInt(3), LogLine.Level.WARN, text));
    }
    lines.add(line(0, "n1", LogLine.Level.ERROR, "always the same"));
    return lines;
  }

  @Test
  void a_message_that_only_the_failure_has_comes_first_and_one_that_all_have_never() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      LogLine planted = line(random.nextInt(60), "n2", LogLine.Level.INFO, "truncates to 7");
      List<LogLine> failing = noise(random);
      failing.add(random.nextInt(failing.size()), planted);
      SuspectRanking ranking = new SuspectRanking(failing);
      for (int runs = 1 + random.nextInt(8); runs > 0; runs--) {
        ranking.addPassing(noise(random));
      }

      List<SuspectRanking.Suspect> best = ranking.best(50);

      assertThat(best.get(0))
          .as("seed %d", seed)
          .isEqualTo(new SuspectRanking.Suspect(planted, 1, 0, 0, 0));
      assertThat(best).noneMatch(each -> each.line().text().equals("always the same"));
    }
  }

  @Test
  void the_exception_that_ended_a_program_comes_before_its_errors() {
    LogLine crash =
        new LogLine(
            1,
            "app",
            LogLine.Level.WARN,
            "process",
            "exits by itself with code 1, after a.Exception: table exists",
            "");
    SuspectRanking ranking =
        new SuspectRanking(List.of(line(1, "app", LogLine.Level.ERROR, "cannot roll back"), crash));

    ranking.addPassing(List.of());

    assertThat(ranking.best(1).get(0).line()).isEqualTo(crash);
  }

  @Test
  void a_message_that_the_failure_repeats_without_end_is_a_suspect() {
    LogLine refusal = line(1, "n1", LogLine.Level.INFO, "refuses the vote");
    SuspectRanking ranking = new SuspectRanking(Collections.nCopies(200, refusal));

    ranking.addPassing(List.of(refusal, refusal));

    assertThat(ranking.best(5).get(0).words(1))
        .isEqualTo("logged 200 times; frequent in no passing run");
  }

  @Test
  void an_error_that_most_passing_runs_survive_comes_before_chance_differences() {
    LogLine error = line(1, "n1", LogLine.Level.ERROR, "a thread has died");
    LogLine chance = line(9, "n2", LogLine.Level.INFO, "a session has expired");
    SuspectRanking ranking = new SuspectRanking(List.of(error, chance));

    ranking.addPassing(List.of(chance));
    for (int i = 0; i < 7; i++) {
      ranking.addPassing(i < 4 ? List.of(error, chance) : List.of(error));
    }

    assertThat(ranking.best(5)).extracting(Suspect::line).containsExactly(error, chance);
  }

  @Test
  void a_usual_message_on_an_unusual_node_is_a_suspect() {
    SuspectRanking ranking =
        new SuspectRanking(List.of(line(1, "n3", LogLine.Level.INFO, "leads term 2")));
    assertThat(ranking.best(5)).as("with nothing to compare").isEmpty();

    ranking.addPassing(List.of(line(1, "n1", LogLine.Level.INFO, "leads term 3")));

    assertThat(ranking.best(5).get(0).words(1)).isEqualTo("in no passing run on n3");
  }

  @Test
  void a_line_that_differs_only_in_its_time_is_not_a_suspect() {
    SuspectRanking ranking =
        new SuspectRanking(List.of(line(1, "n1", LogLine.Level.INFO, "1:M 00:00:01.250 * Ready")));
    ranking.addPassing(List.of(line(2, "n1", LogLine.Level.INFO, "1:M 00:00:02.031 * Ready")));

    assertThat(ranking.best(5)).isEmpty();
  }
}
