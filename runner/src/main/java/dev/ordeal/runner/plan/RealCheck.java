package dev.ordeal.runner.plan;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.jvm.StartScript;
import dev.ordeal.environments.simulated.jvm.StartsItsNodes;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ImageTarget;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.report.RecordedHistory;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells how real processes decide whether a program or the simulator is at fault, when a simulated
 * program has failed without any fault. It runs nothing.
 */
public final class RealCheck {
  private static final String ADVICE = "no fault was injected, so the simulator may be the cause; ";
  private static final String DECIDES = ADVICE + "real processes decide that: ";
  private static final Duration AFTER_START = Duration.ofSeconds(5);
  private static final Duration OF_WALK = Duration.ofSeconds(20);

  private RealCheck() {}

  /** Returns the advice for a trial that has not begun; empty unless programs were simulated. */
  public static Optional<String> ofStart(TrialPlan plan) {
    return simulatesPrograms(plan)
        ? Optional.of(
            StartDate.warning(plan.target(), plan.environment().settings())
                    .map(words -> words + "; ")
                    .orElse("")
                + plainTrial(plan, AFTER_START))
        : Optional.empty();
  }

  /** Returns the advice for an invalid trial; empty also if a fault may have caused it. */
  public static Optional<String> ofFailure(
      TrialPlan plan, RunDirectory run, List<ObservedViolation> violations) throws IOException {
    if (!simulatesPrograms(plan)) {
      return Optional.empty();
    }
    // Only a violation with an event has a time.
    long failedAt =
        violations.stream()
            .filter(each -> each.event() != 0)
            .mapToLong(ObservedViolation::timeNanos)
            .min()
            .orElse(Long.MAX_VALUE);
    if (RecordedHistory.read(run.history(), event -> {}).faults().stream()
        .anyMatch(fault -> fault.beginNanos() <= failedAt)) {
      return Optional.empty();
    }
    Optional<Path> script = startScript(run);
    if (script.isPresent() || StartsItsNodes.of(plan.target()).isPresent()) {
      return script.map(file ->
          ADVICE
              + "this starts the node as a real process, without the other nodes: sh "
              + Shell.quoted(file.toString()));
    }
    return Optional.of(
        violations.isEmpty() && hasName(plan.target())
            ? DECIDES
                + Shell.ordeal("replay", run.path(), "--on", realEnvironment(plan))
                + UserClassPath.option()
            : plainTrial(plan, NemesisText.walks(plan) ? OF_WALK : plan.timeLimit()));
  }

  private static boolean simulatesPrograms(TrialPlan plan) {
    return plan.environment() instanceof SimEnvironment
        && SimEnvironment.runsJavaPrograms(plan.target());
  }

  private static Optional<Path> startScript(RunDirectory run) throws IOException {
    if (!Files.isDirectory(run.nodes())) {
      return Optional.empty();
    }
    try (Stream<Path> nodes = Files.list(run.nodes())) {
      return nodes
          .map(node -> node.resolve(StartScript.NAME))
          .filter(Files::exists)
          .sorted()
          .findFirst();
    }
  }

  private static String plainTrial(TrialPlan plan, Duration length) {
    String environment = realEnvironment(plan);
    if (!hasName(plan.target())) {
      return DECIDES
          + "run a Trial of this target with on("
          + environment
          + "()) and nemesis(\"none\")";
    }
    Environment real = Registry.load().environment(environment);
    Trial there =
        ComposeTarget.of(plan.target())
            .map(compose ->
                plan.change()
                    .target(compose.clients())
                    .on(real.with(compose.options(compose.servingNodes()))))
            .orElseGet(() -> plan.change().on(real));
    return DECIDES
        + there
            .nemesis("none")
            .heal(Heal.ALL)
            .timeLimit(length)
            .name("real")
            .origin(null)
            .plan()
            .command();
  }

  private static String realEnvironment(TrialPlan plan) {
    boolean namesImage =
        TargetAbilities.of(plan.target())
            .find(ImageTarget.class)
            .flatMap(ImageTarget::nodeImage)
            .isPresent();
    return plan.target().worlds().contains(NodeView.World.LOCAL) && !namesImage
        ? "local"
        : "docker";
  }

  /** Returns whether the command line can find a target, unlike one that only a test creates. */
  private static boolean hasName(Target target) {
    return TargetFile.isPath(target.name())
        || Registry.load().targets().stream()
            .anyMatch(each -> each.getClass() == ServicesTarget.clientsOf(target).getClass())
        || !Judge.of(target).hasClients();
  }
}
