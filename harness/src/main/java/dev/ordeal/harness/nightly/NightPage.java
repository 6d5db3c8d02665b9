package dev.ordeal.harness.nightly;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.pages.Badge;
import dev.ordeal.harness.pages.NightView;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.harness.pages.SearchEntry;
import dev.ordeal.harness.pages.Tile;
import dev.ordeal.harness.pages.VerdictView;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Prepares the HTML page of a nightly run: failures first, all trials last. */
final class NightPage {
  private NightPage() {}

  static String of(NightResult night) throws IOException {
    return Pages.night(
        new NightView(
            verdict(night),
            night.outcomes().isEmpty() && !night.searches().isEmpty() ? List.of() : tiles(night),
            night.notes(),
            trials(night, night.failures()),
            night.performanceRegressions().stream().map(PerformanceRegression::words).toList(),
            noRegressions(night),
            List.of(
                new NightView.TextList("Trials that did not run", notReached(night)),
                new NightView.TextList("Fixed regressions removed", night.fixedRegressions()),
                new NightView.TextList(
                    "Regressions on other shards", night.otherShardRegressions())),
            night.configurations().entrySet().stream().map(NightPage::configuration).toList(),
            trials(
                night,
                night.outcomes().stream()
                    .filter(each -> each.kind() != TrialOutcome.Kind.NOT_REACHED)
                    .toList()),
            night.command(),
            night.searches().stream()
                .map(each ->
                    SearchEntry.of(
                        each.search(),
                        each.directory().isEmpty() ? null : each.directory() + "/index.html",
                        ""))
                .toList()));
  }

  private static VerdictView verdict(NightResult night) {
    String tone =
        switch (night.kind()) {
          case VALID -> "valid";
          case INVALID -> "invalid";
          case UNKNOWN, ERROR -> "unknown";
          case INTERRUPTED, NOT_REACHED -> "none";
        };
    String details =
        "Seed "
            + night.plan().seed()
            + " · shard "
            + night.plan().shard()
            + " · "
            + Quantities.duration(night.wallNanos())
            + " of a time budget of "
            + Quantities.duration(night.plan().file().budget().toNanos());
    return new VerdictView(
        night.plan().file().name(),
        Quantities.date(night.started()),
        night.kind() == TrialOutcome.Kind.VALID && !night.searches().isEmpty()
            ? "nothing new"
            : night.kind().title(),
        tone,
        night.summary() + (night.interrupted() ? "; interrupted" : ""),
        details);
  }

  private static List<Tile> tiles(NightResult night) {
    List<Tile> tiles = new ArrayList<>();
    for (TrialOutcome.Kind kind : TrialOutcome.Kind.values()) {
      long count = night.count(kind);
      boolean bad = kind == TrialOutcome.Kind.INVALID || kind == TrialOutcome.Kind.ERROR;
      if (kind != TrialOutcome.Kind.INTERRUPTED || count > 0) {
        String name =
            kind == TrialOutcome.Kind.ERROR ? "Harness errors" : Phrases.capitalized(kind.word());
        tiles.add(new Tile(name, Phrases.number(count), bad && count > 0));
      }
    }
    long repeated =
        night.outcomes().stream().filter(each -> each.trial().regression().isPresent()).count();
    tiles.add(new Tile("Repeated regressions", Phrases.number(repeated), false));
    tiles.add(
        new Tile(
            "Performance regressions",
            night.comparedConfigurations().isEmpty()
                ? Quantities.NONE
                : Phrases.number(night.performanceRegressions().size()),
            !night.performanceRegressions().isEmpty()));
    return tiles;
  }

  private static String noRegressions(NightResult night) {
    String compared =
        "%d of %s had enough earlier runs to compare with (at least %d)."
            .formatted(
                night.comparedConfigurations().size(),
                Phrases.count(night.newConfigurations(), "configuration"),
                night.plan().file().comparison().atLeast());
    return night.comparedConfigurations().isEmpty() ? compared : "None. " + compared;
  }

  private static List<String> notReached(NightResult night) {
    return night.of(TrialOutcome.Kind.NOT_REACHED).stream()
        .map(each -> each.trial().words() + ": " + each.reason())
        .toList();
  }

  private static NightView.ConfigurationRow configuration(
      Map.Entry<String, List<TrialOutcome>> configuration) {
    ConfigurationSummary figures = ConfigurationSummary.of(configuration.getValue());
    return new NightView.ConfigurationRow(
        configuration.getKey(),
        figures.run() + " of " + figures.trials(),
        Phrases.number(figures.valid()),
        figures.throughput(),
        figures.recovery());
  }

  private static List<NightView.Trial> trials(NightResult night, List<TrialOutcome> outcomes) {
    return outcomes.stream().map(each -> trial(night.directory(), each)).toList();
  }

  private static NightView.Trial trial(RunDirectory night, TrialOutcome outcome) {
    NightTrial trial = outcome.trial();
    Path report = outcome.directory().filter(path -> outcome.kind().hasVerdict()).orElse(null);
    boolean valid = outcome.kind() == TrialOutcome.Kind.VALID;
    return new NightView.Trial(
        (trial.regression().isPresent() ? "regression: " : "") + trial.configuration().label(),
        report == null ? null : night.pathTo(report.resolve("report.html")),
        new Badge(outcome.kind().title(), tone(outcome.kind())),
        outcome.shortReason(),
        valid ? List.of() : paragraphs(outcome),
        valid ? "" : trial.plan().command(),
        Long.toString(trial.seed()),
        Quantities.duration(outcome.wallNanos()));
  }

  private static List<String> paragraphs(TrialOutcome outcome) {
    return Stream.of(outcome.reason(), outcome.detail()).filter(text -> !text.isEmpty()).toList();
  }

  private static String tone(TrialOutcome.Kind kind) {
    return switch (kind) {
      case VALID -> "good";
      case INVALID -> "bad";
      default -> "doubtful";
    };
  }
}
