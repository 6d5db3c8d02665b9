package dev.ordeal.report.page;

import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.Tried;
import gg.jte.html.HtmlTemplateOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of a search. */
public record SearchPage(SearchRecord search, RunDirectory directory) {
  public Path path() {
    return directory.path().resolve("index.html");
  }

  /** Writes the record and the page. */
  public void write() throws IOException {
    search.write(directory);
    if (!search.warnings().isEmpty()) {
      StackFailure.writeFixes(directory);
    }
    directory.write(
        path(),
        PageLayout.of(search.title() + " · " + search.subject(), "Times are in UTC.")
            .render(output -> JtesearchGenerated.render((HtmlTemplateOutput) output, null, this)));
  }

  String tone() {
    return switch (search.outcome()) {
      case FAILED -> "invalid";
      case ERROR, UNKNOWN -> "unknown";
      case UNFINISHED -> "none";
      case PASSED -> search.warnings().isEmpty() ? "valid" : "unknown";
    };
  }

  /** The record counts a trial whose fault had no effect among those without a verdict. */
  String undecided() {
    return search.isOfStack() ? "with no effect or no verdict" : "without a verdict";
  }

  private Stream<Tried.Point> points() {
    return search.tried().curves().stream().flatMap(List::stream);
  }

  int most() {
    return points().mapToInt(Tried.Point::behaviours).max().orElse(0);
  }

  private long millis() {
    return points().mapToLong(Tried.Point::millis).reduce(1, Math::max);
  }

  String length() {
    return Quantities.duration(millis() * 1_000_000);
  }

  /** Returns an SVG path for each shard, in a square of 100. */
  List<String> lines() {
    double width = millis() / 100.0;
    double height = Math.max(1, most()) / 100.0;
    return search.tried().curves().stream()
        .map(curve ->
            curve.stream()
                .map(point ->
                    String.format(
                        Locale.ROOT,
                        "H%.2fV%.2f",
                        point.millis() / width,
                        100 - point.behaviours() / height))
                .collect(Collectors.joining("", "M0 100", "")))
        .toList();
  }

  /** Says whether a longer search would pay. */
  String advice() {
    long all = 0;
    long early = 0;
    for (List<Tried.Point> curve : search.tried().curves()) {
      Tried.Point end = curve.get(curve.size() - 1);
      all += end.behaviours();
      early +=
          curve.stream()
              .filter(point -> 2 * point.millis() <= end.millis())
              .mapToInt(Tried.Point::behaviours)
              .max()
              .orElse(0);
    }
    if (all == 0) {
      return "The search sees no states or events of this target.";
    }
    return all == early
        ? "The second half of the search saw nothing new. Other faults or settings may pay more than more time."
        : Quantities.percent((all - early) / (double) all)
            + " of the behaviours first came in the second half, so a longer search would probably see more.";
  }
}
