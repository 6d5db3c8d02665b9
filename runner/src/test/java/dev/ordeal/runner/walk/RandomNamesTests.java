package dev.ordeal.runner.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.event.ProgramEvent;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RandomNamesTests {
  private static String pattern(String file) {
    return EventKind.of(new ProgramEvent("n1", true, ProgramEvent.Kind.CREATE, file))
        .orElseThrow()
        .pattern();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "currentEpoch.tmp",
        "VERSION",
        "raftLog",
        "Snapshot",
        "nodeId",
        "tmpfile",
        "übungsdatei"
      })
  void a_name_of_words_is_kept(String name) {
    assertThat(pattern(name)).isEqualTo(name);
  }

  /** One name in fifty that mkstemp draws looks like a word. */
  @ParameterizedTest
  @CsvSource({".tmp, 1", "state., 30"})
  void a_thousand_random_names_are_few_kinds(String prefix, int most) {
    String letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    SplittableRandom random = new SplittableRandom(1);
    Supplier<String> names =
        () ->
            random
                .ints(6, 0, letters.length())
                .mapToObj(i -> "" + letters.charAt(i))
                .collect(Collectors.joining("", prefix, ""));

    assertThat(Stream.generate(names).limit(1_000).map(RandomNamesTests::pattern).distinct())
        .hasSizeLessThanOrEqualTo(most);
  }
}
