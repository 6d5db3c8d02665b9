package dev.ordeal.harness.cli;

import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.report.NodeNames;
import dev.ordeal.runner.plan.NemesisText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shows the progress of a trial: on a terminal in a status line that is updated every second,
 * elsewhere in a line every few seconds and whenever the faults in force change.
 */
final class ProgressLine implements TrialListener {
  private static final long EVERY_NANOS = 5_000_000_000L;

  private static final long OF_STACK_NANOS = 120_000_000_000L;

  /** How often the details of a step before the trial are printed where there is no terminal. */
  private static final long DETAIL_EVERY_NANOS = 15_000_000_000L;

  private final PrintWriter out;
  private final LiveLine line;
  private String limit = "";
  private boolean hasLeaders = true;
  private boolean isStack;
  private NodeNames names = NodeNames.NONE;
  private Progress last;
  private Progress printed;
  private String preparation = "";
  private long preparationPrintedAt;

  ProgressLine(PrintWriter out, Terminal terminal) {
    this(out, new LiveLine(out, terminal));
  }

  private ProgressLine(PrintWriter out, LiveLine line) {
    this.out = out;
    this.line = line;
  }

  static ProgressLine on(PrintWriter out) {
    return new ProgressLine(out, LiveLine.on(out));
  }

  @Override
  public synchronized void planned(TrialPlan plan, Path directory) {
    // A walk waits for the cluster, and has neither a rate nor a known length.
    boolean walks = NemesisText.walks(plan);
    limit = walks ? "" : "/" + plan.timeLimit().toSeconds() + " s";
    names = ServicesTarget.namesOf(plan.target());
    isStack = Judge.of(plan.target()) == Judge.TESTS;
    hasLeaders = !isStack && plan.target().messageProgram().isEmpty();
    if (isStack) {
      line.say(
          "%s on %s, seed %s%nin %s"
              .formatted(
                  plan.target().description(), plan.environment().name(), plan.seed(), directory));
      return;
    }
    out.printf(
        Locale.ROOT,
        "trial %s: %d %s node%s on %s, %s, %d clients%s, nemesis %s%s, seed %d%n",
        plan.name(),
        plan.nodes(),
        plan.target().name(),
        plan.nodes() == 1 ? "" : "s",
        plan.environment().name(),
        plan.workload().name(),
        plan.clients(),
        walks ? "" : String.format(Locale.ROOT, " at %.0f op/s", plan.rate()),
        plan.nemesis().text(),
        walks ? "" : ", " + plan.timeLimit().toSeconds() + " s",
        plan.seed());
    out.println("in " + directory);
    out.flush();
  }

  @Override
  public synchronized void preparing(String step, String detail) {
    long now = System.nanoTime();
    if (line.terminal().present()
        || !step.equals(preparation)
        || now - preparationPrintedAt >= DETAIL_EVERY_NANOS) {
      line.show(step + ": " + detail);
      preparation = step;
      preparationPrintedAt = now;
    }
  }

  @Override
  public synchronized void said(String words) {
    line.say(words);
  }

  @Override
  public synchronized void progress(Progress now) {
    if (line.terminal().present()
        || printed == null
        || !printed.phase().equals(now.phase())
        || !printed.inForce().equals(now.inForce())
        || now.elapsedNanos() - printed.elapsedNanos()
            >= (isStack ? OF_STACK_NANOS : EVERY_NANOS)) {
      line.show(line(now));
      printed = now;
    }
    last = now;
  }

  private String line(Progress now) {
    long invoked = last == null ? 0 : now.invoked() - last.invoked();
    long nanos = last == null ? 0 : now.elapsedNanos() - last.elapsedNanos();
    double rate = nanos <= 0 ? 0 : invoked * 1e9 / nanos;
    return String.format(
        Locale.ROOT,
        "%4.0f s%s  %s  %4.0f op/s  ok %d fail %d info %d  %s%s",
        now.elapsedNanos() / 1e9,
        limit,
        now.phase(),
        rate,
        now.ok(),
        now.fail(),
        now.info(),
        now.inForce().isEmpty()
            ? "no fault"
            : line.terminal().yellow(names.in(String.join(" + ", now.inForce()))),
        hasLeaders ? "  leaders " + names.in(leaders(now.leaders())) : "");
  }

  /** Returns how many groups each node leads, such as {@code n1:3 n2:5}. */
  private static String leaders(Map<String, String> leaders) {
    if (leaders.isEmpty()) {
      return "unknown";
    }
    Map<String, Integer> led = new TreeMap<>();
    leaders.values().forEach(node -> led.merge(node, 1, Integer::sum));
    StringBuilder words = new StringBuilder();
    led.forEach((node, count) -> words.append(' ').append(node).append(':').append(count));
    return words.substring(1);
  }
}
