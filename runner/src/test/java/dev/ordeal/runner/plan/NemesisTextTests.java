package dev.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.NemesisStep;
import dev.ordeal.nemesis.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NemesisTextTests {
  private static final long SECOND = 1_000_000_000L;
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private static NemesisPlan parse(String text) {
    return NemesisText.parse(text, Faults.BUILT_IN);
  }

  private static List<String> played(Schedule schedule) {
    List<String> turns = new ArrayList<>();
    long now = 0;
    while (true) {
      NemesisStep turn = schedule.next(now);
      switch (turn) {
        case NemesisStep.Later later -> {
          assertThat(later.atNanos()).isGreaterThan(now);
          now = later.atNanos();
          schedule = later.rest();
        }
        case NemesisStep.Begin begin -> {
          turns.add(
              "%d ms begin %d %s"
                  .formatted(now / 1_000_000, begin.number(), begin.fault().family()));
          schedule = begin.rest();
        }
        case NemesisStep.End end -> {
          turns.add("%d ms end %d".formatted(now / 1_000_000, end.number()));
          schedule = end.rest();
        }
        default -> {
          return turns;
        }
      }
    }
  }

  @Test
  void faults_begin_and_end_at_their_times_whatever_the_order_they_are_written_in() {
    NemesisPlan timetable = parse("pause:one@12s+500ms, kill:leader@5s+10s,kill@15s+1s");

    assertThat(timetable.text()).isEqualTo("kill:leader@5s+10s,pause:one@12s+500ms,kill@15s+1s");
    assertThat(played(timetable.draw(1, INTERVAL)))
        .containsExactly(
            "5000 ms begin 1 kill",
            "12000 ms begin 2 pause",
            "12500 ms end 2",
            "15000 ms end 1",
            "15000 ms begin 3 kill",
            "16000 ms end 3");
    assertThat(parse(timetable.text())).isEqualTo(timetable);
  }

  @Test
  void a_schedule_that_is_asked_late_catches_up_in_order() {
    Schedule schedule = parse("kill@1s+1s,pause@1s+3s").draw(1, INTERVAL);

    NemesisStep.Begin kill = (NemesisStep.Begin) schedule.next(9 * SECOND);
    NemesisStep.Begin pause = (NemesisStep.Begin) kill.rest().next(9 * SECOND);
    NemesisStep.End first = (NemesisStep.End) pause.rest().next(9 * SECOND);

    assertThat(kill.fault().family()).isEqualTo("kill");
    assertThat(first.number()).isEqualTo(1);
    assertThat(kill.seed()).isNotEqualTo(pause.seed());
  }

  @Test
  void what_makes_no_sense_is_refused_in_one_line() {
    refused("kill:leader@5s", "'kill:leader@5s' has no time such as kill:leader@5s+10s");
    refused("kill@5s+1s,pause", "'pause' has no time such as");
    refused("kill@5+1s", "invalid duration '5': add a unit, e.g. 5s");
    refused("kill@5s+0s", "'kill' must last longer than 0");
    refused("flood@5s+1s", "unknown fault 'flood'");
    refused("all@5s+1s", "'all' is not a single fault: give one, such as kill:leader");
    refused("none@5s+1s", "'none' is not a single fault");
    refused(
        "kill:one@5s+5s,kill:all@9s+5s",
        "kill:all@9s+5s begins before kill:one@5s+5s ends: two faults of one family");
    assertThatThrownBy(
            () -> NemesisText.checkWithin(parse("kill@5s+5s,pause@9s+2s"), Duration.ofSeconds(10)))
        .hasMessage("pause@9s+2s ends after the time limit of 10s");
    NemesisText.checkWithin(parse("kill@5s+5s"), Duration.ofSeconds(10));
  }

  private static void refused(String spec, String message) {
    assertThatThrownBy(() -> parse(spec))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }
}
