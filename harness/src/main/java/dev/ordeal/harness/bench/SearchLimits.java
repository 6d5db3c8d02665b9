package dev.ordeal.harness.bench;

import java.time.Duration;
import java.util.List;

/**
 * What each search of the benchmark may spend, and on what.
 *
 * @param search the processor time after which it gives up
 * @param shrinking the processor time for shrinking one failure
 * @param onlyWrongAnswers whether it passes over clusters that stop for good
 */
public record SearchLimits(Duration search, Duration shrinking, boolean onlyWrongAnswers) {

  List<String> asArguments() {
    return List.of(search.toString(), shrinking.toString(), Boolean.toString(onlyWrongAnswers));
  }

  static SearchLimits of(List<String> arguments) {
    return new SearchLimits(
        Duration.parse(arguments.get(0)),
        Duration.parse(arguments.get(1)),
        Boolean.parseBoolean(arguments.get(2)));
  }
}
