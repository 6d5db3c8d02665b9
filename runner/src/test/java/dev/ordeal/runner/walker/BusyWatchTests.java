package dev.ordeal.runner.walker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BusyWatchTests {
  @ParameterizedTest
  @CsvSource({"100000, 0, true", "100000, 1, false", "3000, 0, false"})
  void only_costly_seconds_without_progress_end_a_walk(long cost, long progress, boolean ends) {
    BusyWatch watch = new BusyWatch(0);

    assertThat(
            LongStream.range(0, 1_800)
                .anyMatch(second ->
                    watch.isTooBusy(second * progress, second * 1_000_000_000L, second * cost)))
        .isEqualTo(ends);
  }
}
