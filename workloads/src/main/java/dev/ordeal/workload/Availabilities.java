package dev.ordeal.workload;

import dev.ordeal.check.Checker;
import dev.ordeal.check.invariant.AvailabilityChecker;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;

/** The setting that says how many operations must succeed. */
final class Availabilities {
  private static final String TOTAL = "total";

  static final Setting<Double> LEAST =
      new Setting<>(
          "availability",
          ValueType.of("total|SHARE", Availabilities::parse, Availabilities::text),
          0.0,
          "Share of the operations that must succeed, from 0 to 1, or total");

  private Availabilities() {}

  private static Double parse(String text) {
    double share = text.equals(TOTAL) ? 1 : Double.parseDouble(text);
    return share >= 0 && share <= 1 ? share : null;
  }

  private static String text(double share) {
    return share == 0 ? "0" : share == 1 ? TOTAL : Double.toString(share);
  }

  /** Returns the checker that also asks for this availability, if any is set. */
  static Checker checker(Settings settings, Checker checker) {
    double least = settings.get(LEAST);
    return least == 0 ? checker : new AvailabilityChecker(checker, least);
  }
}
