package dev.ordeal.harness.cli;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.VerdictJson;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.FailureMessage;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.report.Availability;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The last lines that the command line prints for a trial.
 *
 * @param plan the plan of the trial
 * @param result the result
 * @param availability how much of it was ok, in and outside faults
 */
record TrialSummary(TrialPlan plan, TrialResult result, Availability availability) {

  static TrialSummary of(TrialPlan plan, TrialResult result) {
    return new TrialSummary(plan, result, Availability.of(result.times()));
  }

  String text() {
    StringBuilder text = new StringBuilder("\n");
    text.append(Terminal.out().verdict(result.verdict().status())).append(": ");
    FailureMessage.lines(result.verdict()).forEach(line -> text.append(line).append('\n'));
    if (Judge.of(plan.target()) == Judge.TESTS) {
      RecoveryResult.in(result.history())
          .map(RecoveryResult::details)
          .ifPresent(details -> {
            details.diagnoses().forEach(each -> text.append(each.text().indent(2)));
            for (Diagnosis each : details.warnings()) {
              text.append("warning: ").append(each.title()).append('\n');
              text.append(each.text().indent(2));
            }
            details.caveats().forEach(each -> text.append("note: ").append(each).append('\n'));
          });
    }
    text.append(availability.line()).append('\n');
    long failed = availability.faults().stream().filter(each -> failed(each.fault())).count();
    text.append(someFaults(failed, "not (fully) injected; the report says which"));
    text.append(someFaults(faultsNotSeen() - failed, "could not be observed; the report says why"));
    long neverBegun = faultsNeverBegun();
    if (neverBegun > 0) {
      text.append(neverBegun)
          .append(" of ")
          .append(plan.nemesis().faults().size())
          .append(" scheduled faults never began, as earlier ones took longer than planned\n");
    }
    result.remarks().forEach(remark -> text.append("note: ").append(remark).append('\n'));
    result
        .trace()
        .ifPresent(trace ->
            text.append("trace ")
                .append(trace.hash())
                .append(" over ")
                .append(trace.events())
                .append(" events")
                .append(repeats())
                .append('\n'));
    text.append("report: ").append(result.run().report()).append('\n');
    return text.toString();
  }

  /**
   * Says whether the seed repeats the trace. A program may access the real machine, so only a
   * second run shows that it is deterministic.
   */
  private String repeats() {
    if (plan.target().simulated().isPresent()) {
      return ": the same for this seed wherever it runs";
    }
    boolean ranTwice =
        result.verdict().status() == Verdict.Status.INVALID
            || SimEnvironment.runsTwice(plan.environment());
    return ranTwice ? ": the same in a second run" : "; --twice checks that the seed repeats it";
  }

  Map<String, Object> json() {
    RunDirectory run = result.run();
    Map<String, Object> json = new LinkedHashMap<>(VerdictJson.object(result.verdict()));
    json.put("name", plan.name());
    json.put("seed", plan.seed());
    json.put("directory", path(run.path()));
    json.put("history", path(run.history()));
    json.put("report", path(run.report()));
    json.put("invoked", availability.all().operations());
    json.put("ok", availability.all().ok());
    json.put("fail", availability.all().fail());
    json.put("info", availability.all().info());
    json.put("okRateOutsideFaults", rate(availability.outsideFaults().okRate()));
    json.put("okRateUnderFaults", rate(availability.underFaults().okRate()));
    json.put("faults", availability.faults().size());
    json.put("faultsNotWhollySeen", faultsNotSeen());
    json.put("faultsNeverBegun", faultsNeverBegun());
    json.put("remarks", result.remarks());
    result.trace().ifPresent(trace -> json.put("trace", trace.hash()));
    return json;
  }

  private String someFaults(long count, String what) {
    return count == 0
        ? ""
        : count + " of " + availability.faults().size() + " faults " + what + "\n";
  }

  private static boolean failed(FaultWindow fault) {
    return Stream.of(fault.installing(), fault.healing())
        .anyMatch(each -> !each.installed() && !each.unobserved());
  }

  private long faultsNotSeen() {
    return availability.faults().stream().filter(fault -> !whollySeen(fault.fault())).count();
  }

  /** Only a timetable says how many there were to be. */
  private long faultsNeverBegun() {
    return Math.max(0, plan.nemesis().timetable().size() - availability.faults().size());
  }

  private static boolean whollySeen(FaultWindow fault) {
    return fault.installing().installed() && fault.healing().installed();
  }

  private static Object rate(OptionalDouble rate) {
    return rate.isPresent() ? rate.getAsDouble() : null;
  }

  private static String path(Path path) {
    return path.toString();
  }
}
