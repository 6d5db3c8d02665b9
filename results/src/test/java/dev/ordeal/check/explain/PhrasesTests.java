package dev.ordeal.check.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the numbers in sentences with those that {@link String#format} writes. */
class PhrasesTests {
  private static final long[] EDGES = {
    0, 1, 499_999, 999_999, 999_500_000, 999_999_999, 1_000_000_000, 59_999_600_000L
  };

  private static LongStream numbers() {
    Random random = new Random(7);
    LongStream drawn =
        LongStream.generate(() -> random.nextLong() >>> (10 + random.nextInt(53))).limit(10_000);
    return LongStream.concat(LongStream.of(EDGES), drawn);
  }

  @Test
  void groups_the_digits_of_a_number() {
    numbers()
        .flatMap(number -> LongStream.of(number, -number))
        .forEach(number ->
            assertThat(Phrases.number(number))
                .isEqualTo(String.format(Locale.ROOT, "%,d", number)));
  }

  @Test
  void writes_times_in_milliseconds_and_long_durations_in_hundredths() {
    numbers()
        .map(number -> number % 100_000_000_000_000L)
        .forEach(nanos -> {
          assertThat(Phrases.seconds(nanos))
              .isEqualTo(String.format(Locale.ROOT, "%.3f s", nanos / 1e9));
          if (nanos >= 1_000_000_000) {
            assertThat(Phrases.duration(nanos))
                .isEqualTo(String.format(Locale.ROOT, "%.2f s", nanos / 1e9));
          }
        });
  }
}
