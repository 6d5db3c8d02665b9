package dev.ordeal.harness.target;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** An upgrade between two versions such as {@code 3.8.4}. */
public record VersionStep(String from, String to) {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

  /** Returns whether the major and the minor version stay. */
  public boolean isPatch() {
    return Arrays.equals(numbers(from), 0, 2, numbers(to), 0, 2);
  }

  /** Returns whether it leads to a later version. */
  public boolean isForward() {
    return Arrays.compare(numbers(from), numbers(to)) < 0;
  }

  /** Returns why a system that can advance by so many minor versions cannot take this step. */
  public Optional<String> refusal(String system, int minorsMax) {
    int[] first = numbers(from);
    int[] next = numbers(to);
    String cannot = "%s has no rolling upgrade from %s to %s: ".formatted(system, from, to);
    if (!isForward() || first[0] != next[0]) {
      return Optional.of(cannot + "upgrade-to must be a later release of version " + first[0]);
    }
    return next[1] - first[1] > minorsMax
        ? Optional.of(cannot + "upgrade to %s.%s first".formatted(first[0], first[1] + minorsMax))
        : Optional.empty();
  }

  private static int[] numbers(String version) {
    return Arrays.copyOf(
        NUMBER
            .matcher(version)
            .results()
            .mapToInt(each -> Integer.parseInt(each.group()))
            .toArray(),
        4);
  }
}
