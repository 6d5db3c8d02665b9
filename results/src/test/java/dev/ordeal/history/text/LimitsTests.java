package dev.ordeal.history.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LimitsTests {
  @Test
  void a_message_stays_short_when_its_line_breaks_are_escaped() {
    for (int breaks = 0; breaks < 600; breaks++) {
      assertThat(Limits.shortened("found '" + "\r\n".repeat(breaks) + "' here"))
          .hasSizeLessThanOrEqualTo(1000)
          .startsWith("found '")
          .endsWith("' here")
          .doesNotContain("\r", "\n");
    }
  }
}
