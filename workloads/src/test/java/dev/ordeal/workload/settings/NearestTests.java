package dev.ordeal.workload.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NearestTests {
  @Test
  void ignores_case_and_finds_the_only_word_with_that_part() {
    List<String> words = List.of("sim", "ZOOKEEPER-4925", "ZOOKEEPER-4712");

    assertThat(Nearest.of("SIM", words)).contains("sim");
    assertThat(Nearest.of("simulation", words)).contains("sim");
    assertThat(Nearest.of("4925", words)).contains("ZOOKEEPER-4925");
    assertThat(Nearest.of("keeper", words)).isEmpty();
  }

  @Test
  void an_unknown_word_is_answered_with_the_nearest() {
    assertThat(Nearest.unknown("target", "paxso", List.of("paxos", "etcd")))
        .isEqualTo("unknown target 'paxso'; did you mean paxos? (available: paxos, etcd)");
    assertThat(Nearest.unknown("target", "redis", List.of("paxos", "etcd")))
        .isEqualTo("unknown target 'redis' (available: paxos, etcd)");
  }

  @Test
  void the_distance_of_words_is_the_fewest_slips() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 500; i++) {
      String a = word(random);
      String b = word(random);
      assertThat(Nearest.distance(a, b)).as(a + " " + b).isEqualTo(slow(a, b));
    }
  }

  private static String word(SplittableRandom random) {
    StringBuilder word = new StringBuilder();
    for (int n = random.nextInt(6); n > 0; n--) {
      word.append((char) ('a' + random.nextInt(3)));
    }
    return word.toString();
  }

  private static int slow(String a, String b) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.length() + b.length();
    }
    String restOfA = a.substring(1);
    String restOfB = b.substring(1);
    if (a.charAt(0) == b.charAt(0)) {
      return slow(restOfA, restOfB);
    }
    int least = Math.min(slow(restOfA, restOfB), Math.min(slow(restOfA, b), slow(a, restOfB)));
    boolean swapped =
        a.length() > 1
            && b.length() > 1
            && a.charAt(0) == b.charAt(1)
            && a.charAt(1) == b.charAt(0);
    return 1 + (swapped ? Math.min(least, slow(a.substring(2), b.substring(2))) : least);
  }
}
