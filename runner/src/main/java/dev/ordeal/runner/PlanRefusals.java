package dev.ordeal.runner;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.AimedFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.ClockFault;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.ProgramFault;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.walk.OfferedActions;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says why a plan cannot run, before anything is started. */
final class PlanRefusals {
  private PlanRefusals() {}

  /** Returns why a plan with this script is impossible on any machine. */
  static Optional<String> of(TrialPlan plan, TrialScript script) {
    Judge judge = Judge.of(plan.target());
    boolean isOfCompose = ComposeTarget.of(plan.target()).isPresent();
    if (!judge.hasClients() && !usesCompose(plan) && RealStack.of(plan.target()).isEmpty()) {
      return Optional.of("test commands run in the services of a Compose file: use --compose");
    }
    Optional<String> impossible =
        ofTargetFile(plan).or(() -> plan.environment().refusal(plan.target()));
    if (impossible.isPresent()) {
      return impossible;
    }

    if (isOfCompose && plan.environment() instanceof LocalEnvironment) {
      return Optional.of("a Compose file runs on sim or docker, not on local");
    }
    if (isOfCompose && plan.nodes() != plan.nodeNames().size()) {
      return Optional.of(
          "the services have %d containers, not %d: leave out --nodes, or choose with --services"
              .formatted(plan.nodeNames().size(), plan.nodes()));
    }
    if (ChosenImage.name(plan.target().settings()).isPresent()
        && !(isOfCompose && plan.environment() instanceof SimEnvironment)
        && (!(plan.environment() instanceof DockerEnvironment) || usesCompose(plan))) {
      return Optional.of(
          "the setting 'image' is for containers that Ordeal starts: use --on docker, without Compose");
    }
    if (plan.nodes() > 1 && !plan.target().replicates()) {
      return Optional.of(
          "target %s does not replicate, so %d nodes would be %2$d separate systems: use --nodes 1"
              .formatted(plan.target().name(), plan.nodes()));
    }
    Optional<String> unfit =
        SingleNode.refusal(plan).or(() -> ofNodes(plan)).or(() -> ofActions(plan, script));
    if (unfit.isPresent()) {
      return unfit;
    }
    Set<Capability> capabilities = plan.environment().capabilities(plan.target());
    for (Fault fault : SingleNode.nemesis(plan).faults()) {
      Optional<String> refused = plan.target().refusal(fault);
      if (refused.isPresent()) {
        return refused;
      }
      for (Capability need : fault.needs()) {
        if (need == Capability.UPGRADE && plan.target().upgraded().isEmpty()) {
          return Optional.of(
              "the fault '%s' needs a later version to upgrade to, which target %s does not have"
                  .formatted(fault.family(), plan.target().name()));
        }
        if (need == Capability.LEAVE && !plan.target().changesMembers()) {
          return Optional.of(
              "the fault '%s' needs a system whose members can change, and target %s does not say how"
                  .formatted(fault.family(), plan.target().name()));
        }
        boolean movesData = need == Capability.LEAVE || need == Capability.WIPE;
        if (movesData && !plan.heal().isOfAll()) {
          return Optional.of(
              "the fault '%s' moves data between nodes, so all must recover: use --heal all"
                  .formatted(fault.family()));
        }
        if (!capabilities.contains(need)) {
          return Optional.of(
              need == Capability.MACHINES
                  ? "the fault '%s' needs several machines: name their container engines with --engines"
                      .formatted(fault.family())
                  : "the fault '%s' needs '%s', which the environment '%s' cannot do%s"
                          .formatted(
                              fault.family(),
                              need.word(),
                              plan.environment().name(),
                              usesCompose(plan) ? " to containers of Compose" : "")
                      + otherVariants(fault, capabilities));
        }
      }
      if (plan.environment() instanceof SimEnvironment
          && SimEnvironment.hidesDamage(plan.target(), fault)) {
        return Optional.of(
            "the fault 'disk' would also damage files, which few programs survive"
                + otherVariants(fault, capabilities));
      }
      if (fault instanceof ProgramFault program) {
        Optional<String> refusal = program.refusal(plan.target().programs());
        if (refusal.isPresent()) {
          return Optional.of("target " + plan.target().name() + " has " + refusal.get());
        }
      }
    }
    if (!plan.heal().isOfAll() && !judge.hasClients()) {
      return Optional.of("test commands end with all nodes back: use --heal all");
    }
    if (!plan.heal().isOfAll() && !capabilities.contains(Capability.HEAL_CORE)) {
      return Optional.of(
          "--heal %s needs '%s', which the environment '%s' cannot do: only sim can"
              .formatted(
                  plan.heal().words(), Capability.HEAL_CORE.word(), plan.environment().name()));
    }
    if (script.walk().isPresent()) {
      Optional<String> refused = ofWalk(plan, judge, script.walk().get());
      if (refused.isPresent()) {
        return refused;
      }
    }
    return FittingWorkloads.refusalOfData(plan.target(), plan.workload())
        .or(() -> FittingWorkloads.refusal(plan.target(), script.workload()));
  }

  private static boolean usesCompose(TrialPlan plan) {
    Set<String> settings = plan.environment().settings().keySet();
    return settings.contains(DockerEnvironment.COMPOSE)
        || settings.contains(DockerEnvironment.PROJECT);
  }

  private static String otherVariants(Fault fault, Set<Capability> capabilities) {
    List<String> possible = List.of();
    if (fault instanceof DiskFault disk) {
      possible = disk.possible(capabilities);
    } else if (fault instanceof ClockFault && capabilities.contains(Capability.WALL_CLOCK)) {
      possible = List.of("clock:wall");
    }
    return possible.isEmpty() ? "" : "; choose from " + String.join(", ", possible);
  }

  /** Says what a target file lacks for a trial, in the words of the file. */
  private static Optional<String> ofTargetFile(TrialPlan plan) {
    Target target = plan.target();
    Optional<DescribedTarget> file = TargetAbilities.of(target).find(DescribedTarget.class);
    if (file.isEmpty()) {
      return Optional.empty();
    }

    boolean docker = plan.environment() instanceof DockerEnvironment && !usesCompose(plan);
    if (!docker
        && !(plan.environment() instanceof LocalEnvironment)
        && !(plan.environment() instanceof SimEnvironment)) {
      return Optional.empty();
    }
    if (target.worlds().isEmpty()) {
      return file.get().whyNoNodeStarts();
    }
    if (docker && !target.worlds().contains(NodeView.World.CONTAINER)) {
      return Optional.of(
          target.name() + " needs 'image' or 'debian' in its section 'node'; or use --on local");
    }
    if (plan.environment() instanceof LocalEnvironment
        && target.ports().stream().map(Port::number).distinct().count() < target.ports().size()) {
      return Optional.of(
          "with --on local, the 'peer-ports' of %s must differ from the ports of its clients and steps: use --on sim or docker"
              .formatted(target.name()));
    }
    return plan.nodes() > 1 && !target.replicates()
        ? Optional.of(target.name() + " needs 'peer-ports' in its section 'node' for several nodes")
        : file.get().whyNoNodeStarts().filter(onThisMachine -> !docker);
  }

  private static Optional<String> ofNodes(TrialPlan plan) {
    List<String> nodes = plan.nodeNames();
    for (Fault fault : plan.nemesis().faults()) {
      if (fault instanceof AimedFault aimed && !nodes.containsAll(aimed.nodes())) {
        return Optional.of(
            "the fault '%s' aims at %s, but the nodes are %s"
                .formatted(
                    fault.family(), String.join(" ", aimed.nodes()), String.join(" ", nodes)));
      }
    }
    if (TargetAbilities.of(plan.target()).has(RoleTarget.class) && plan.nodes() != nodes.size()) {
      return Optional.of(
          "the roles of target %s have %s nodes, not %s: leave out --nodes"
              .formatted(plan.target().name(), nodes.size(), plan.nodes()));
    }
    if (TargetAbilities.of(plan.target()).has(DescribedTarget.class)
        && plan.nodes() != nodes.size()) {
      return Optional.of(
          "%s has %s nodes, not %s: leave out --nodes, or change 'nodes' in the file"
              .formatted(plan.target().name(), nodes.size(), plan.nodes()));
    }
    return Optional.empty();
  }

  /** Returns why a plan cannot take this walk. */
  private static Optional<String> ofWalk(TrialPlan plan, Judge judge, Walk walk) {
    if (!plan.heal().isOfAll()) {
      return Optional.of("a walk ends with all nodes back: use --heal all");
    }
    int needed = RoleTarget.servingClients(plan.target(), plan.nodeNames()).size();
    if (walk.drivesClients() && plan.clients() < needed && judge.hasClients()) {
      return Optional.of("a walk needs a client at each node: use --clients " + needed);
    }

    if (plan.environment() instanceof SimEnvironment
        && walk instanceof Walk.Listed listed
        && listed.steps().stream().anyMatch(WalkStep.OfCalls.class::isInstance)) {
      return Optional.of("calls are broken only on Docker: add --on docker");
    }
    boolean isSimulated = plan.environment() instanceof SimEnvironment;
    for (WalkStep step :
        walk instanceof Walk.Listed listed ? listed.steps() : List.<WalkStep>of()) {
      if (step.hitsNoNode() && isSimulated != step instanceof WalkStep.JumpClocks) {
        return Optional.of(
            "'%s' needs %s"
                .formatted(
                    StepText.of(step),
                    isSimulated
                        ? "real containers: add --on docker"
                        : "the simulator, since real clocks cannot jump"));
      }
    }

    if (plan.environment() instanceof SimEnvironment
        && plan.workload() instanceof CommandWorkload tests
        && tests.settings().get(CommandWorkload.TRAFFIC) != TrafficMode.OFF) {
      return Optional.of("the setting traffic needs Docker: add --on docker");
    }

    boolean hasEvents =
        plan.environment() instanceof SimEnvironment
            && SimEnvironment.runsJavaPrograms(plan.target());
    if (!hasEvents && walk instanceof Walk.Listed listed) {
      return listed.steps().stream()
          .filter(WalkStep::needsJavaPrograms)
          .filter(step ->
              judge.hasClients()
                  || !(step instanceof WalkStep.Reset || step instanceof WalkStep.Out))
          .findFirst()
          .map(step ->
              "'%s' needs a Java or Linux program in the simulation".formatted(StepText.of(step)));
    }
    return Optional.empty();
  }

  /** Returns why a plan cannot take its actions. */
  static Optional<String> ofActions(TrialPlan plan, TrialScript script) {
    if (SelfDriven.of(plan).isPresent()) {
      return Optional.empty();
    }
    List<Fault> faults = plan.nemesis().faults();
    boolean isSteered =
        script.director().isPresent() || script.walk().filter(Walk::drivesClients).isPresent();
    if (!isSteered && faults.stream().anyMatch(ActionFault.class::isInstance)) {
      return Optional.of(
          "actions are steps of a walk without timed operations: use --nemesis walk,action");
    }
    OfferedActions offered = new OfferedActions(plan.target(), plan.nodeNames());
    List<String> kinds = offered.named(faults);
    return offered
        .refusal(faults)
        .or(() ->
            Optional.of("the action 'rollback' needs the action 'upgrade' before it")
                .filter(any ->
                    kinds.contains(ActionFault.ROLLBACK) && !kinds.contains(ActionFault.UPGRADE)));
  }

  /** Returns a note if a next version is set, and nothing leads to it. */
  static Optional<String> unusedUpgrade(TrialPlan plan) {
    Target target = plan.target();
    return target.upgraded().isPresent()
            && target.simulated().isEmpty()
            && TestSuite.of(target).isEmpty()
            && !plan.nemesis().needs().contains(Capability.UPGRADE)
            && !new OfferedActions(target, plan.nodeNames())
                .named(plan.nemesis().faults())
                .contains(ActionFault.UPGRADE)
        ? Optional.of("no node was upgraded: that needs --nemesis walk,action:upgrade")
        : Optional.empty();
  }
}
