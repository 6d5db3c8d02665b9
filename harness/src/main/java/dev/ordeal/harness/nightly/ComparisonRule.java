package dev.ordeal.harness.nightly;

import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.util.List;

/**
 * The thresholds above which a metric counts as a performance regression.
 *
 * @param nights the number of earlier runs to compare with, newest first
 * @param atLeast the number of earlier values below which nothing is compared
 * @param deviations the tolerated distance from their median, in median absolute deviations
 * @param share the distance that is always tolerated, as a share of their median
 * @param fail whether a performance regression fails the nightly run
 */
public record ComparisonRule(
    int nights, int atLeast, double deviations, double share, boolean fail) {
  static final ComparisonRule STANDARD = new ComparisonRule(14, 5, 5, 0.05, false);

  private static final List<String> KEYS =
      List.of("nights", "at-least", "deviations", "share", "fail");
  private static final int NIGHTS_MAX = 1_000;
  private static final double DEVIATIONS_MAX = 1_000;
  private static final double SHARE_MAX = 1;

  static ComparisonRule read(Value value) {
    Fields fields = value.fields(KEYS);
    return new ComparisonRule(
        whole(fields, "nights", STANDARD.nights, 1),
        whole(fields, "at-least", STANDARD.atLeast, 2),
        fields
            .optional("deviations")
            .map(given -> given.positive(DEVIATIONS_MAX))
            .orElse(STANDARD.deviations),
        fields.optional("share").map(given -> given.positive(SHARE_MAX)).orElse(STANDARD.share),
        fields.optional("fail").map(Value::flag).orElse(STANDARD.fail));
  }

  private static int whole(Fields fields, String key, int standard, int least) {
    return fields.optional(key).map(given -> (int) given.whole(least, NIGHTS_MAX)).orElse(standard);
  }
}
