package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shortcuts save work, and change only what they must. */
class ShortcutsTests {
  @Test
  @Tag("java")
  void only_idle_threads_are_slowed_and_only_if_that_is_asked_for() throws Exception {
    List<String> script = new ArrayList<>();
    for (String way :
        List.of("sleep", "park", "yield", "clock", "long-sleep", "work", "repeat", "talk")) {
      script.addAll(List.of("shortcuts", "start " + way + " Idles " + way, "wait 2000", "again"));
    }
    script.addAll(List.of("start exact Idles sleep", "wait 2000"));

    List<String> seen = Script.run(script.toArray(String[]::new));

    assertLoop(seen, "sleep", 120, 10_000);
    assertLoop(seen, "park", 1_100, 1_000);
    assertLoop(seen, "yield", 1_100, 1_000);
    assertLoop(seen, "clock", 210_000, 500);
    assertLoop(seen, "repeat", 300, 11_000);
    assertLoop(seen, "talk", 1_000, 1_010);
    assertThat(seen).contains("long-sleep: 50 20000", "work: 1000 1000", "exact: 1000 1000");
  }

  @Test
  @Tag("java")
  void simulations_share_their_rsa_keys_but_those_of_one_simulation_differ() throws Exception {
    List<String> keys =
        Script.run(
                "shortcuts",
                "start n1 Keys aba",
                "wait 10",
                "again",
                "shortcuts",
                "start n1 Keys c",
                "wait 10",
                "again",
                "start n1 Keys a",
                "wait 10")
            .stream()
            .filter(line -> line.startsWith("n1: key "))
            .toList();

    assertThat(keys).map(keys::indexOf).containsExactly(0, 1, 0, 0, 4);
  }

  private static void assertLoop(List<String> seen, String way, int mostTurns, int longestMicros) {
    String[] words =
        seen.stream()
            .filter(line -> line.startsWith(way + ": "))
            .findAny()
            .orElseThrow()
            .split(" ", -1);
    assertThat(Integer.parseInt(words[1])).as("turns of %s", way).isLessThanOrEqualTo(mostTurns);
    assertThat(Integer.parseInt(words[2])).as("longest %s", way).isEqualTo(longestMicros);
  }
}
