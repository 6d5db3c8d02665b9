package dev.ordeal.harness.cli;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.search.CoverageReport;
import dev.ordeal.search.LineCoverage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import picocli.CommandLine.Option;

/** {@code explore --coverage}. Without that option, its methods do nothing. */
final class CoverageOption implements AutoCloseable {
  @Option(
      names = "--coverage",
      arity = "0..1",
      paramLabel = "PACKAGE",
      description =
          "Run the trials again for JaCoCo's report on a Java system, or on one package of it.")
  private String chosen;

  private final Queue<TrialPlan> trials = new ConcurrentLinkedQueue<>();
  private Optional<LineCoverage> coverage = Optional.empty();

  boolean isGiven() {
    return chosen != null;
  }

  void prepare(Target target) throws IOException, InterruptedException {
    if (isGiven()) {
      coverage =
          Optional.of(LineCoverage.of(target, Optional.of(chosen).filter(name -> !name.isEmpty())));
    }
  }

  void add(TrialPlan trial) {
    if (isGiven()) {
      trials.add(trial);
    }
  }

  /** Writes the report. An error is only printed, since the search has its result without it. */
  Optional<CoverageReport> write(Path folder, int threads, ExploreOutput output, PrintWriter errors)
      throws InterruptedException {
    if (coverage.isEmpty()) {
      return Optional.empty();
    }
    output.say("running " + Phrases.count(trials.size(), "trial") + " again with JaCoCo");
    try {
      coverage.get().repeat(trials, threads);
      CoverageReport report = coverage.get().write(folder);
      output.say(report.words());
      return Optional.of(report);
    } catch (IOException e) {
      errors.println("no coverage: " + e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public void close() throws IOException {
    if (coverage.isPresent()) {
      coverage.get().close();
    }
  }
}
