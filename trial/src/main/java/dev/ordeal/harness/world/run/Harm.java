package dev.ordeal.harness.world.run;

import dev.ordeal.workload.settings.Nearest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What the search can do to the nodes of a test. */
enum Harm {
  KILL,
  POWER,
  PAUSE,
  CUT,
  RESET,
  DELAY,
  SLOW_DISK;

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Harm named(String word) {
    List<String> words = Arrays.stream(values()).map(Harm::word).toList();
    if (!words.contains(word)) {
      throw new IllegalArgumentException(Nearest.unknown("fault", word, words));
    }
    return values()[words.indexOf(word)];
  }
}
