package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.ContainerTarget;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.linux.Exec;
import java.util.Optional;

/** Asks targets how their nodes start in one simulation. */
record NodeCommands(
    Simulation simulation,
    ProgramWorld world,
    Volumes volumes,
    SdkLines sdk,
    KeptDisks disks,
    ImageJvms jvms) {
  NodeCommand of(Target target, SimulatedView view, Host host) throws EnvironmentException {
    jvms.watch(host);
    Target own =
        TargetAbilities.of(target).roles().stream()
            .filter(role -> role.nodeNames().contains(view.node()))
            .map(Role::target)
            .findFirst()
            .orElse(target);
    Optional<ContainerTarget> images = TargetAbilities.of(own).find(ContainerTarget.class);
    return simulation.outside(() -> {
      Optional<CachedImage> named = NodeImages.chosen(target);
      if (named.isPresent()) {
        return ImageCommand.of(target, view, named.get(), volumes, sdk.mountsOf(host.name()));
      }
      if (images.isEmpty()) {
        return NodeCommand.of(target, view, NodeLaunch.of(target, view), world);
      }
      LinuxCommand.checkMachine(own);
      ContainerSpec spec = images.get().container(view, volumes);
      Secrets.learn(own.settings().toJson());
      Secrets.learn(spec.contents());
      for (Exec hook : spec.startHooks()) {
        Secrets.learn(hook.command());
        Secrets.learn(hook.environment());
      }
      spec.healthCheck().ifPresent(check -> Secrets.learn(check.command()));
      Secrets.learn(spec.command());
      Secrets.learn(spec.environment());
      return new ContainerCommand(sdk.addTo(spec, host.name()), host, disks);
    });
  }
}
