package dev.ordeal.report.page;

import dev.ordeal.report.search.UserImpact;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Lays out what users saw as a bar for each slice of time. Lengths are CSS percentages. */
record ImpactPlot(UserImpact impact) {
  /**
   * A part of a bar.
   *
   * @param top its distance from the upper edge
   */
  record Bar(String style, String left, String top, String height) {}

  private LongStream times() {
    return LongStream.concat(
        impact.slices().stream().mapToLong(UserImpact.Slice::fromMillis),
        impact.marks().stream().mapToLong(UserImpact.Mark::millis));
  }

  long fromMillis() {
    return times().reduce(0, Math::min);
  }

  long toMillis() {
    return times().reduce(0, Math::max) + impact.sliceMillis();
  }

  String left(long millis) {
    return percent(millis - fromMillis(), toMillis() - fromMillis());
  }

  String barWidth() {
    return percent(impact.sliceMillis(), toMillis() - fromMillis());
  }

  /** Each bar has the full height, since the rate of the requests changes around a fault. */
  List<Bar> bars() {
    return impact.slices().stream()
        .flatMap(slice ->
            Stream.of(
                bar("answered", slice, 0, slice.answered()),
                bar("hung", slice, slice.answered(), slice.hung()),
                bar("failed", slice, slice.answered() + slice.hung(), slice.failed())))
        .flatMap(List::stream)
        .toList();
  }

  private List<Bar> bar(String style, UserImpact.Slice slice, int above, int count) {
    return count == 0
        ? List.of()
        : List.of(
            new Bar(
                style,
                left(slice.fromMillis()),
                percent(above, slice.all()),
                percent(count, slice.all())));
  }

  boolean isOfRequests() {
    return impact.source() == UserImpact.Source.REQUESTS;
  }

  static String seconds(long millis) {
    return Math.round(millis / 1e3) + " s";
  }

  private static String percent(long part, long whole) {
    return String.format(Locale.ROOT, "%.2f%%", 100.0 * part / whole);
  }
}
