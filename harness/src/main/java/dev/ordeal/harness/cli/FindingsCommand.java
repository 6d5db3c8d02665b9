package dev.ordeal.harness.cli;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.FailureMessage;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.plan.TrialOption;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.workload.settings.Nearest;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordeal findings}: shows published findings on real systems, each by two trials. */
@Command(
    name = "findings",
    mixinStandardHelpOptions = true,
    description = "List published bugs and findings of real systems, and reproduce them.",
    sortOptions = false,
    footer = {
      "",
      "Each finding runs twice: with a version or setting that fails, and with one that passes.",
      "Systems in Java run in the simulation, the others in containers.",
      "The exit code is 0 if both runs end as published, and 1 if either does not.",
      "",
      "Examples:",
      "  ordeal findings",
      "  ordeal findings ZOOKEEPER-4925",
      "  ordeal findings redis",
      "  ordeal findings all"
    })
final class FindingsCommand implements Callable<Integer> {
  private static final String ALL = "all";
  private static final String VERSION = "version";

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ID|SYSTEM|all",
      description = "The finding to run, or those of a system; without one, all are listed.")
  private String chosen;

  @Mixin private StoreOption store;

  @Mixin private ClassPathOption classPath;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  private final TrialSimulator simulator = new TrialSimulator();

  private record Finding(Target target, PublishedFinding published) {}

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    Registry registry = classPath.registry();
    List<Finding> findings = new ArrayList<>();
    for (Target target : registry.targets()) {
      target.findings().forEach(each -> findings.add(new Finding(target, each)));
    }
    if (chosen == null) {
      out.print(table(findings));
      out.flush();
      return ExitCode.VALID;
    }
    List<Finding> selected =
        findings.stream()
            .filter(
                each -> List.of(ALL, each.published().id(), each.target().name()).contains(chosen))
            .toList();
    if (selected.isEmpty()) {
      Set<String> names = new LinkedHashSet<>(List.of(ALL));
      findings.forEach(each -> names.add(each.target().name()));
      findings.forEach(each -> names.add(each.published().id()));
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, Nearest.unknown("finding", chosen, names));
    }
    try (simulator) {
      return run(selected, registry, out);
    }
  }

  private static String table(List<Finding> findings) {
    TextTable table = new TextTable("<finding", "<fails", "<passes", "<what goes wrong");
    for (Finding each : findings) {
      PublishedFinding published = each.published();
      table.row(published.id(), published.fails(), published.passes(), published.summary());
    }
    return table.toString();
  }

  /** Returns a version as it is, and other settings with their name. */
  private static String value(PublishedFinding published, String value) {
    return published.setting().equals(VERSION) ? value : published.setting() + "=" + value;
  }

  private int run(List<Finding> selected, Registry registry, PrintWriter out) {
    boolean asPublished = true;
    for (Finding each : selected) {
      PublishedFinding published = each.published();
      out.println(published.id() + ": " + published.summary());
      if (published.trial() instanceof PublishedFinding.Scenario scenario) {
        scenario.text().lines().forEach(line -> out.println("  " + line));
      }
      Verdict.Status before = run(each, published.fails(), registry, out);
      Verdict.Status after = run(each, published.passes(), registry, out);
      boolean same = before == Verdict.Status.INVALID && after == Verdict.Status.VALID;
      out.println(same ? "as published" : "NOT as published");
      out.flush();
      asPublished &= same;
    }
    return asPublished ? ExitCode.VALID : ExitCode.INVALID;
  }

  private Verdict.Status run(Finding finding, String value, Registry registry, PrintWriter out) {
    PublishedFinding published = finding.published();
    String name = finding.target().name() + " " + value(published, value);
    try {
      TrialResult result =
          published.trial() instanceof PublishedFinding.RealNodes trial
              ? Trial.run(plan(finding, trial, registry, value), TrialListener.NONE)
              : simulated(published, registry, Map.of(published.setting(), value));
      String first = FailureMessage.lines(result.verdict()).stream().findFirst().orElse("");
      out.println(name + ": " + Terminal.out().verdict(result.verdict().status()) + ": " + first);
      out.println("  " + result.run().report());
      out.flush();
      return result.verdict().status();
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), name + ": " + e.getMessage(), e);
    } catch (ScenarioException e) {
      throw new CommandFailure(ExitCode.HARNESS_FAILED, published.id() + ": " + e.getMessage(), e);
    }
  }

  private TrialPlan plan(
      Finding finding, PublishedFinding.RealNodes published, Registry registry, String value) {
    Trial trial =
        Trial.named(finding.published().id())
            .target(finding.target())
            .on(registry.environment("docker"))
            .store(store.path());
    Map<String, String> left = new TreeMap<>(published.options());
    left.put(finding.published().setting(), value);
    for (TrialOption<?> option : TrialOptions.ALL) {
      String given = left.remove(option.name());
      if (given != null) {
        trial = option.parse(trial, given, registry);
      }
    }
    for (Map.Entry<String, String> other : left.entrySet()) {
      trial = trial.set(other.getKey(), other.getValue());
    }
    return trial.plan();
  }

  private TrialResult simulated(
      PublishedFinding published, Registry registry, Map<String, Object> setting)
      throws ScenarioException, TrialException {
    String text = ((PublishedFinding.Scenario) published.trial()).text();
    Scenario scenario = ScenarioReader.read(text, registry, new SimEnvironment());
    TrialPlan plan =
        scenario
            .plan()
            .change()
            .target(scenario.plan().target().with(setting))
            .name(published.id())
            .store(store.path())
            .plan();
    return ScenarioTrial.store(scenario.with(plan), simulator, TrialListener.NONE);
  }
}
