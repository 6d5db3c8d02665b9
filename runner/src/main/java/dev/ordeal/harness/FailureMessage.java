package dev.ordeal.harness;

import dev.ordeal.check.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Says in a few lines why a verdict or a trial failed. */
public final class FailureMessage {
  private FailureMessage() {}

  /** Returns the verdict and its {@link #lines}. */
  public static String of(Verdict verdict) {
    return verdict.status().word() + ": " + String.join("\n", lines(verdict));
  }

  /**
   * Returns first what a client saw, in one sentence; then, on lines of their own, what else was
   * found and why it is impossible.
   */
  public static List<String> lines(Verdict verdict) {
    List<String> lines = new ArrayList<>();
    String reason = verdict.reason();
    if (verdict instanceof Verdict.Invalid invalid) {
      if (invalid.anomaly() != null && reason.startsWith(invalid.anomaly().headline())) {
        lines.add(invalid.anomaly().headline().replace("\n", "\\n"));
        reason = reason.substring(invalid.anomaly().headline().length()).strip();
      }
      lines.addAll(List.of(reason.split(" (?=Inside: )")));
      lines.add(invalid.counterexample() == null ? "" : invalid.counterexample().words());
    } else {
      lines.add(reason);
    }
    if (verdict.findings().proof() != null) {
      lines.addAll(verdict.findings().proof().words());
    }
    lines.removeIf(String::isEmpty);
    return lines;
  }

  /**
   * Returns the message for a trial's verdict, followed by its remarks, its seed, how to run it
   * again and where its files are.
   */
  public static String of(TrialResult result) {
    return of(result.verdict())
        + result.remarks().stream().map(remark -> "\nNote: " + remark).collect(Collectors.joining())
        + "\nSeed: "
        + result.plan().seed()
        + "\nTo run it again: "
        + result.plan().command()
        + "\nReport: "
        + result.run().report();
  }
}
