package dev.ordeal.harness.cli;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.confirm.Confirming;
import dev.ordeal.harness.confirm.VersionRange;
import dev.ordeal.harness.confirm.VersionSweep;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.runner.TrialSimulator;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What {@code replay} does with a simulated failure: it tries real processes, or other versions.
 * The result goes into the failure's run and its report.
 *
 * @param json whether to print one JSON object and nothing else
 */
record FollowUp(SimulatedFailure failure, TrialSimulator simulator, PrintWriter out, boolean json) {
  /**
   * Tries the failure on real processes {@code tries} times, or only until it is seen, and returns
   * the exit code.
   */
  int confirm(Confirming confirming, String environment, int tries, boolean endsWhenSeen)
      throws TrialException, IOException {
    say("simulated: " + confirming.failure().words().lines().findFirst().orElse(""));
    ComposeTarget.differences(failure.scenario().plan().target()).forEach(this::say);
    RunDirectory run = failure.run(simulator);
    simulator.close(); // Real nodes need its memory.
    List<String> obstacles = confirming.obstacles();
    List<Confirming.Tried> tried = new ArrayList<>();
    for (int i = 1; i <= tries && obstacles.isEmpty(); i++) {
      try {
        tried.add(confirming.attempt(run, json ? TrialListener.NONE : preparations()));
      } catch (TrialException e) {
        if (tried.isEmpty() || e.kind() == TrialException.Kind.INTERRUPTED) {
          throw e;
        }
        say("try %d does not count: %s".formatted(i, e.getMessage()));
        continue;
      }
      Confirming.Tried last = tried.get(tried.size() - 1);
      say(
          "try %d: %s: %s"
              .formatted(i, last.outcome().seen() ? "seen" : "not seen", last.outcome().words()));
      last.outcome().differences().forEach(each -> say("  unlike the simulation, " + each));
      say("  " + last.result().run().report());
      if (endsWhenSeen && last.outcome().seen()) {
        break;
      }
    }
    Confirmation confirmation =
        new Confirmation(
            environment, tried.stream().map(Confirming.Tried::outcome).toList(), obstacles);
    confirmation.write(run);
    HtmlReport.write(run);
    if (!obstacles.isEmpty()) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, confirmation.words());
    }
    boolean failed = confirmation.seen() > 0 || tried.stream().anyMatch(FollowUp::isInvalid);
    String caveat =
        failed ? "; but a try failed in another way" : "; that does not clear the system";
    say(confirmation.words() + (confirmation.seen() == 0 ? caveat : ""));
    say("report: " + run.report());
    if (json) {
      Confirming.Tried best =
          tried.stream()
              .max(
                  Comparator.comparing((Confirming.Tried each) -> each.outcome().seen())
                      .thenComparing(FollowUp::isInvalid))
              .orElseThrow();
      Map<String, Object> summary = TrialSummary.of(best.result().plan(), best.result()).json();
      summary.put("confirmation", confirmation);
      print(summary);
    }
    return failed ? ExitCode.INVALID : ExitCode.UNKNOWN;
  }

  private static boolean isInvalid(Confirming.Tried tried) {
    return tried.result().verdict().status() == Verdict.Status.INVALID;
  }

  /** Returns a listener that shows only the preparation of a trial, such as building an image. */
  private TrialListener preparations() {
    ProgressLine line = ProgressLine.on(out);
    return new TrialListener() {
      @Override
      public void preparing(String step, String detail) {
        line.preparing(step, detail);
      }
    };
  }

  /** Tries each version in a range with up to {@code seeds} seeds, and returns the exit code. */
  int versions(String range, int seeds) throws TrialException, IOException {
    List<String> names;
    try {
      names = VersionRange.of(range, failure.scenario().plan().target());
    } catch (IllegalStateException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, e.getMessage(), e);
    }
    VersionSweep sweep =
        VersionSweep.of(failure.scenario(), seeds, simulator)
            .orElseThrow(
                () -> new IllegalArgumentException("--versions needs a trial that fails as it is"));
    RunDirectory run = failure.run(simulator);
    Versions versions =
        sweep.over(
            names,
            each ->
                say(
                    "%s %s: %s"
                        .formatted(
                            each.version(),
                            each.outcome().name().toLowerCase(Locale.ROOT),
                            each.words())));
    versions.write(run);
    HtmlReport.write(run);
    say(versions.words());
    say("report: " + run.report());
    if (json) {
      Map<String, Object> summary = new LinkedHashMap<>();
      summary.put("versions", versions.tried());
      summary.put("report", run.report().toString());
      print(summary);
    }
    List<Versions.Outcome> outcomes =
        versions.tried().stream().map(Versions.Tried::outcome).toList();
    if (outcomes.contains(Versions.Outcome.FAILS)) {
      return ExitCode.INVALID;
    }
    return outcomes.contains(Versions.Outcome.UNKNOWN) ? ExitCode.UNKNOWN : ExitCode.VALID;
  }

  private void say(String line) {
    if (!json) {
      out.println(line);
      out.flush();
    }
  }

  private void print(Map<String, Object> summary) {
    out.print(JsonLine.of(summary));
    out.flush();
  }
}
