package dev.ordeal.harness.serve;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.experiment.ConditionResult;
import dev.ordeal.harness.experiment.PastExperiment;
import dev.ordeal.harness.pages.Badge;
import dev.ordeal.harness.pages.ExperimentEntry;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.report.Quantities;
import java.io.IOException;
import java.util.List;

/** Prepares the list of experiments. */
final class ExperimentListPage {
  private ExperimentListPage() {}

  static String of(List<PastExperiment> experiments) throws IOException {
    return Pages.experiments(experiments.stream().map(ExperimentListPage::entry).toList());
  }

  private static ExperimentEntry entry(PastExperiment experiment) {
    String name = experiment.directory().trialName();
    String tone =
        experiment
            .outcome()
            .map(outcome ->
                switch (outcome) {
                  case PASSED -> "good";
                  case FAILED -> "bad";
                  case UNKNOWN -> "doubtful";
                })
            .orElse("none");
    return new ExperimentEntry(
        name,
        "/store/experiments/"
            + name
            + "/"
            + experiment.directory().path().getFileName()
            + "/index.html",
        Quantities.date(experiment.directory().started()),
        new Badge(
            experiment.outcome().map(ConditionResult.Outcome::word).orElse("no outcome"), tone),
        experiment.trouble().orElse(experiment.hypothesis()),
        Phrases.number(experiment.repetitions()));
  }
}
