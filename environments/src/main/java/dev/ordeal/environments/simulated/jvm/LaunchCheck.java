package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.simulated.container.ContainerTarget;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tries to build each node's command, so that a target is refused before a simulation begins. */
public final class LaunchCheck {
  static final Path NOWHERE = Path.of(System.getProperty("java.io.tmpdir"), "ordeal-check");

  private LaunchCheck() {}

  static void run(Target target) throws EnvironmentException {
    if (TargetAbilities.of(target).has(ContainerTarget.class)) {
      LinuxCommand.checkMachine(target);
      return;
    }
    Optional<DescribedTarget> described = FreshTarget.described(target);
    Optional<String> lacking = described.flatMap(DescribedTarget::whyNoNodeStarts);
    if (lacking.isPresent()) {
      throw EnvironmentException.refusal(lacking.get());
    }
    if (described
        .map(DescribedTarget::clientPrograms)
        .filter(programs -> !programs.isEmpty())
        .isPresent()) {
      LinuxCommand.checkInstalled(target);
    }
    Map<String, String> address = new LinkedHashMap<>();
    if (StartsItsNodes.of(target).isEmpty()) {
      target.nodeNames(1).forEach(node -> address.put(node, "10.0.0." + (address.size() + 1)));
    }
    for (String node : address.keySet()) {
      for (Target version : Stream.concat(Stream.of(target), target.upgraded().stream()).toList()) {
        NodeImages.choose(version, () -> checkNode(version, node, address));
      }
    }
  }

  /** Returns whether no node runs within the simulator's JVM. */
  public static boolean isOfLinuxPrograms(Target target) {
    TargetAbilities abilities = TargetAbilities.of(target);
    if (abilities.has(ContainerTarget.class) || abilities.has(InstalledTarget.class)) {
      return true;
    }
    Map<String, String> address = new LinkedHashMap<>();
    target.nodeNames(1).forEach(node -> address.put(node, "10.0.0.1"));
    try {
      return address.keySet().stream()
          .noneMatch(node ->
              JavaCommand.isJava(
                  target.launch(new SimulatedView(node, address, target.ports(), NOWHERE))));
    } catch (RuntimeException refusedByRun) {
      return false;
    }
  }

  private static void checkNode(Target target, String node, Map<String, String> address)
      throws EnvironmentException {

    String cannot = "target " + target.name() + " cannot be simulated: ";
    SimulatedView view = new SimulatedView(node, address, target.ports(), NOWHERE);
    Launch launch;
    try {
      launch = target.launch(view);
    } catch (RuntimeException e) {
      throw NodeLaunch.missingArtifact(target, e)
          .orElse(new EnvironmentException(cannot + e.getMessage(), e));
    }
    try {
      NodeCommand.of(target, view, launch, ProgramWorld.DEFAULT);
    } catch (RuntimeException e) {
      throw EnvironmentException.refusal(cannot + e.getMessage(), e);
    }
    if (launch.container().isLimited()) {
      throw EnvironmentException.refusal(
          cannot + "limits of memory and processors need containers");
    }
  }
}
