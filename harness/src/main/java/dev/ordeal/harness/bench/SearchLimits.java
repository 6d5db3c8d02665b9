package dev.ordeal.harness.bench;

import java.time.Duration;
import java.util.List;

/**
 * What each search of the benchmark may spend.
 *
 * @param search the processor time after which it gives up
 * @param shrinking the processor time for shrinking one failure
 */
public record SearchLimits(Duration search, Duration shrinking) {

  List<String> asArguments() {
    return List.of(search.toString(), shrinking.toString());
  }

  static SearchLimits of(List<String> arguments) {
    return new SearchLimits(Duration.parse(arguments.get(0)), Duration.parse(arguments.get(1)));
  }
}
