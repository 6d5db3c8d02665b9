package dev.ordeal.harness.serve;

import dev.ordeal.harness.nightly.PastNight;
import dev.ordeal.harness.nightly.TrialOutcome;
import dev.ordeal.harness.pages.Choice;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.harness.pages.TrendsView;
import dev.ordeal.report.Quantities;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;

/** Prepares the trends over the nightly runs of one name. */
final class NightlyTrendsPage {
  /** More lines than this are hard to tell apart. */
  private static final int LINES_MAX = 8;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** More columns than this need too much scrolling. */
  private static final int NIGHTS_MAX = 31;

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);

  private NightlyTrendsPage() {}

  /**
   * Returns the page.
   *
   * @param query the name in {@code night}, and optionally one configuration in {@code cell}
   * @param all the nightly runs of the store, the newest first
   */
  static String of(UrlQuery query, List<PastNight> all) throws IOException {
    if (all.isEmpty()) {
      return Pages.trends(
          new TrendsView(List.of(), "", "", List.of(), List.of(), null, List.of(), List.of()));
    }
    List<String> names =
        all.stream().map(each -> each.directory().trialName()).distinct().sorted().toList();
    String asked = query.get("night");
    String name = asked.isEmpty() ? all.get(0).directory().trialName() : asked;
    List<PastNight> nights =
        all.stream().filter(each -> each.directory().trialName().equals(name)).toList();
    List<String> configurations =
        nights.stream()
            .flatMap(each -> each.worst().keySet().stream())
            .distinct()
            .sorted()
            .toList();
    String configuration = query.get("cell");
    List<Choice> choices =
        List.of(
            choice("night", "Name", names, name), configurations(configurations, configuration));
    if (nights.isEmpty()) {
      String problem = "The run store has no nightly run \"" + name + "\".";
      return Pages.trends(
          new TrendsView(choices, problem, "", List.of(), List.of(), null, List.of(), List.of()));
    }
    List<PastNight> recent = nights.subList(0, Math.min(NIGHTS_MAX, nights.size()));
    List<String> shown =
        configuration.isEmpty()
            ? configurations.stream().limit(LINES_MAX).toList()
            : List.of(configuration);
    String note =
        configuration.isEmpty() && configurations.size() > LINES_MAX
            ? "The plots show the first %d of %d configurations. Select one to see the others."
                .formatted(LINES_MAX, configurations.size())
            : "";
    return Pages.trends(
        new TrendsView(
            choices,
            "",
            note,
            recent.stream().map(each -> DATE.format(each.directory().started())).toList(),
            (configuration.isEmpty() ? configurations : shown)
                .stream().map(each -> row(each, recent)).toList(),
            plots(nights, shown),
            medians(nights, shown),
            nights.stream().map(NightlyTrendsPage::night).toList()));
  }

  private static TrendsView.GridRow row(String configuration, List<PastNight> nights) {
    return new TrendsView.GridRow(
        configuration,
        nights.stream().map(night -> cell(night, night.worst().get(configuration))).toList());
  }

  private static TrendsView.GridCell cell(PastNight night, PastNight.WorstTrial worst) {
    if (worst == null) {
      return new TrendsView.GridCell("none", "", "did not run", null);
    }
    String link =
        worst
            .run()
            .filter(run -> run.getNameCount() > 2)
            .map(run ->
                "/run/" + UrlPath.link(run.subpath(run.getNameCount() - 2, run.getNameCount())))
            .orElse(null);
    String title =
        TIME.format(night.directory().started())
            + ": "
            + worst.kind().title()
            + (worst.trials() == 1 ? "" : ", the worst of " + worst.trials() + " trials")
            + (worst.reason().isEmpty() ? "" : ". " + worst.reason());
    return switch (worst.kind()) {
      case INVALID -> new TrendsView.GridCell("bad", "✗", title, link);
      case ERROR -> new TrendsView.GridCell("doubtful", "!", title, link);
      case UNKNOWN -> new TrendsView.GridCell("doubtful", "?", title, link);
      case VALID -> new TrendsView.GridCell("good", "✓", title, link);
      case INTERRUPTED, NOT_REACHED -> new TrendsView.GridCell("none", "–", title, null);
    };
  }

  private static Choice choice(String key, String label, List<String> values, String selected) {
    return new Choice(
        key,
        label,
        values.stream().map(each -> new Choice.Option(each, each, each.equals(selected))).toList());
  }

  private static Choice configurations(List<String> values, String selected) {
    List<Choice.Option> options = new ArrayList<>();
    options.add(new Choice.Option("", "all", selected.isEmpty()));
    options.addAll(choice("", "", values, selected).options());
    return new Choice("cell", "Configuration", options);
  }

  private static TrendsView.NightRow night(PastNight night) {
    List<String> counts = new ArrayList<>();
    night.counts().forEach((kind, count) -> counts.add(count + " " + kind.title()));
    return new TrendsView.NightRow(
        TIME.format(night.directory().started()),
        "/store/nights/"
            + night.directory().trialName()
            + "/"
            + night.directory().path().getFileName()
            + "/index.html",
        night.shard(),
        night.trouble().orElse(counts.isEmpty() ? "none" : String.join(", ", counts)));
  }

  private static List<TrendsView.MedianRow> medians(List<PastNight> nights, List<String> shown) {
    List<TrendsView.MedianRow> rows = new ArrayList<>();
    for (PastNight night : nights) {
      for (String configuration : shown) {
        PastNight.Medians medians = night.configurations().get(configuration);
        if (medians != null) {
          rows.add(
              new TrendsView.MedianRow(
                  TIME.format(night.directory().started()),
                  configuration,
                  Quantities.perSecond(medians.okPerSecond()),
                  Quantities.seconds(medians.recoverySeconds()),
                  Quantities.seconds(medians.checkerSeconds())));
        }
      }
    }
    return rows;
  }

  /** Returns the readable nights, the oldest first. */
  private static TrendsView.Plots plots(List<PastNight> nights, List<String> shown) {
    List<PastNight> readable = new ArrayList<>(nights);
    readable.removeIf(night -> night.trouble().isPresent());
    Collections.reverse(readable);
    List<TrendsView.Series> verdicts = new ArrayList<>();
    for (TrialOutcome.Kind kind : TrialOutcome.Kind.values()) {
      verdicts.add(
          new TrendsView.Series(
              kind.title(),
              readable.stream()
                  .map(night -> (double) night.counts().getOrDefault(kind, 0))
                  .toList()));
    }
    return new TrendsView.Plots(
        readable.stream().map(night -> night.directory().started().toEpochMilli() / 1e3).toList(),
        verdicts,
        series(readable, shown, PastNight.Medians::okPerSecond),
        series(readable, shown, PastNight.Medians::recoverySeconds),
        series(readable, shown, PastNight.Medians::checkerSeconds));
  }

  private static List<TrendsView.Series> series(
      List<PastNight> nights,
      List<String> configurations,
      Function<PastNight.Medians, OptionalDouble> figure) {
    List<TrendsView.Series> lines = new ArrayList<>();
    for (String configuration : configurations) {
      List<Double> values = new ArrayList<>();
      for (PastNight night : nights) {
        PastNight.Medians medians = night.configurations().get(configuration);
        double value = medians == null ? Double.NaN : figure.apply(medians).orElse(Double.NaN);
        values.add(Double.isFinite(value) ? value : null);
      }
      lines.add(new TrendsView.Series(configuration, values));
    }
    return lines;
  }
}
