package dev.ordeal.harness.nightly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class ComparisonTests {
  private static final double NEVER = Double.POSITIVE_INFINITY;

  private static NightRecord night(double okPerSecond, double recovery) {
    return new NightRecord(
        1,
        Shard.WHOLE,
        true,
        List.of(entry(false, TrialOutcome.Kind.VALID, okPerSecond, recovery)));
  }

  private static NightRecord.Entry entry(
      boolean regression, TrialOutcome.Kind kind, double okPerSecond, double recovery) {
    return new NightRecord.Entry(
        "a configuration",
        1,
        regression,
        kind,
        "",
        "two\nlines",
        "../../a/run",
        1_234,
        new TrialMetrics(
            9, OptionalDouble.of(okPerSecond), OptionalDouble.of(recovery), OptionalDouble.empty()),
        "--all-settings");
  }

  private static List<PerformanceRegression> compare(NightRecord now, List<NightRecord> earlier) {
    return Comparison.of(ComparisonRule.STANDARD, now, earlier).regressions();
  }

  private static List<NightRecord> nights(double... rates) {
    List<NightRecord> nights = new ArrayList<>();
    for (double rate : rates) {
      nights.add(night(rate, 1));
    }
    return nights;
  }

  @Test
  void a_figure_beyond_the_spread_of_earlier_nights_is_named_with_that_spread() {
    // The median is 100 and the MAD 2, so that 5 MAD leave 90 usual.
    List<NightRecord> earlier = nights(96, 98, 100, 102, 104);

    assertThat(compare(night(90, 1), earlier)).isEmpty();
    assertThat(compare(night(1_000, 1), earlier)).isEmpty();

    assertThat(compare(night(89.9, 1.06), earlier))
        .extracting(PerformanceRegression::words)
        .containsExactly(
            "throughput of a configuration: 89.9 ok/s, limit 90.0 ok/s (median 100.0 ok/s, MAD 2.0"
                + " ok/s over 5 earlier runs)",
            "recovery of a configuration: 1.060 s, limit 1.050 s (median 1.000 s, MAD 0.000 s over"
                + " 5 earlier runs)");
  }

  @Test
  void with_too_few_nights_there_is_nothing_to_compare() {
    Comparison comparison =
        Comparison.of(ComparisonRule.STANDARD, night(1, NEVER), nights(96, 98, 100, 102));

    assertThat(comparison.regressions()).isEmpty();
    assertThat(comparison.configurations()).isEmpty();
  }

  @Test
  void nights_further_back_than_asked_for_are_not_looked_at() {
    ComparisonRule three = new ComparisonRule(3, 2, 5, 0.05, false);

    List<NightRecord> earlier = nights(50, 50, 50, 100, 100, 100, 100);
    assertThat(Comparison.of(three, night(50, 1), earlier).regressions()).isEmpty();
    assertThat(Comparison.of(three, night(40, 1), earlier).regressions()).hasSize(1);
  }

  @Test
  void a_recovery_that_never_came_is_worse_than_any_but_not_than_another() {
    assertThat(compare(night(100, NEVER), nights(1, 1, 1, 1, 1)))
        .extracting(PerformanceRegression::metric)
        .containsExactly("recovery");
    List<NightRecord> never = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      never.add(night(100, NEVER));
    }
    assertThat(compare(night(100, NEVER), never)).isEmpty();
  }

  @Test
  void only_new_trials_that_were_judged_count_and_a_night_counts_by_their_median() {
    NightRecord now =
        new NightRecord(
            1,
            Shard.WHOLE,
            true,
            List.of(
                entry(false, TrialOutcome.Kind.VALID, 100, 1),
                entry(true, TrialOutcome.Kind.VALID, 1, 9),
                entry(false, TrialOutcome.Kind.ERROR, 1, 9),
                entry(false, TrialOutcome.Kind.INVALID, 101, 1),
                entry(false, TrialOutcome.Kind.VALID, 3, 1)));

    assertThat(compare(now, nights(100, 100, 100, 100, 100))).isEmpty();
  }

  @Test
  void figures_that_vary_as_before_are_seldom_named_and_a_loss_of_a_third_always() {
    SplittableRandom random = new SplittableRandom(4);
    int named = 0;
    int found = 0;
    for (int i = 0; i < 1_000; i++) {
      double[] rates = random.doubles(10, 95, 105).toArray();
      List<NightRecord> earlier = nights(rates);
      named += compare(night(random.nextDouble(95, 105), 1), earlier).size();
      found += compare(night(60, 1), earlier).size();
    }
    assertThat(named).isLessThan(10);
    assertThat(found).isEqualTo(1_000);
  }

  @Test
  void a_night_is_read_back_as_it_was_written() {
    NightRecord night =
        new NightRecord(
            7,
            new Shard(2, 3),
            false,
            List.of(
                entry(true, TrialOutcome.Kind.INVALID, 12.5, NEVER),
                new NightRecord.Entry(
                    "b",
                    2,
                    false,
                    TrialOutcome.Kind.NOT_REACHED,
                    "<&\">",
                    "",
                    "",
                    0,
                    TrialMetrics.NONE,
                    "s")));

    assertThat(NightRecord.read(night.json())).isEqualTo(night);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/releases/3eb57d82/store/nights/small/20261226T041612.375Z/night.json",
        "/releases/e7b52026/store/nights/small/20261226T041753.166Z/night.json"
      })
  void a_file_of_a_release_is_written_as_it_was_read(String file) throws IOException {
    String text;
    try (InputStream in = getClass().getResourceAsStream(file)) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    NightRecord night = NightRecord.read(text);

    assertThat(night.trials())
        .extracting(NightRecord.Entry::kind)
        .containsExactly(TrialOutcome.Kind.VALID, TrialOutcome.Kind.INVALID);
    JsonMapper json = JsonMapper.builder().build();
    // The first release wrote this field as a whole number.
    assertThat(json.readTree(night.json()))
        .isEqualTo(json.readTree(text.replaceAll("(\"checkerMillis\" : [0-9]+),", "$1.0,")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "not JSON | Unrecognized token 'not'",
        "{\"version\":2} | its version is not 1",
        "{\"version\":1} | a shard or an outcome is missing",
        "{\"version\":1,\"shard\":\"3/2\"} | Cannot construct instance of",
        "{\"version\":1,\"shard\":\"1/1\",\"trials\":[{\"outcome\":\"odd\"}]} | Cannot deserialize",
      })
  void a_file_that_is_something_else_is_refused(String text, String problem) {
    assertThatThrownBy(() -> NightRecord.read(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(problem);
  }
}
