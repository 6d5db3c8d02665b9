package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimedLogTests {
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "10 refused~11 up~12 serving~30 cancelled#cancelled; earlier: refused",
        "10 up~11 serving~29 refused~30 bye#refused",
        "10 up~11 serving~20 Error: old~30 lost the broker#lost the broker; earlier: Error: old",
        "10 up~11 serving~12 idle~30 bye#serving | idle | bye"
      })
  void an_old_error_does_not_pass_for_the_cause_of_an_exit(String lines, String cause) {
    String output = lines.replaceAll("(\\d\\d) ", "2027-01-01T00:00:$1.5Z ").replace('~', '\n');

    assertThat(TimedLog.causeOfExit(output)).contains(cause);
  }
}
