package dev.ordeal.environments.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BoundedLogTests {
  private static final int PART = 100;

  @Test
  void keeps_whole_lines_of_the_beginning_and_the_end_and_counts_the_rest() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<String> lines =
          IntStream.range(0, random.nextInt(1, 80))
              .mapToObj(i -> "line " + i + "x".repeat(random.nextInt(20)))
              .toList();
      byte[] whole = (String.join("\n", lines) + "\n").getBytes(UTF_8);
      ByteArrayOutputStream kept = new ByteArrayOutputStream();
      try (OutputStream log = new BoundedLog(kept, PART)) {
        int step = random.nextInt(1, 6 * PART);
        for (int at = 0; at < whole.length; at += step) {
          log.write(whole, at, Math.min(step, whole.length - at));
        }
      }

      if (whole.length <= 2 * PART) {
        assertThat(kept.toByteArray()).isEqualTo(whole);
        continue;
      }
      List<String> own =
          kept.toString(UTF_8).lines().filter(line -> !line.startsWith("[")).toList();
      int bytes = String.join("\n", own).length() + 1;
      assertThat(own).startsWith(lines.getFirst()).endsWith(lines.getLast()).isSubsetOf(lines);
      assertThat(bytes).isLessThanOrEqualTo(2 * PART);
      assertThat(kept.toString(UTF_8).replace(",", ""))
          .contains("left out " + (whole.length - bytes) + " bytes");
    }
  }
}
