package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.simulator.FirstBoot;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts the containers of one simulation from the disks of their {@link FirstBoot}s. */
final class KeptDisks {
  private record Entry(FirstBoot boot, WorkDirectory folder) {}

  /** The latest for each name of a host. A worker's folders are deleted when it ends. */
  private static final Map<String, Entry> CACHE = new HashMap<>();

  private final Simulation simulation;
  private final boolean isOn;
  private final Set<Host> started = new HashSet<>();
  private final List<String> refusals = new ArrayList<>();
  private boolean isUsed;

  KeptDisks(Simulation simulation, ProgramWorld world) {
    this.simulation = simulation;
    // Kept files are durable, so they cannot show a missing fsync of the first start.
    isOn = world.keptDisks() && world.settled();
  }

  void beforeStart(Host host, ContainerSpec spec) throws IOException {
    if (!isOn || !started.add(host) || !FirstBoot.canRunAlone(host)) {
      return;
    }
    FirstBoot boot = simulation.outside(() -> firstBoot(host, spec));
    boot.refusal()
        .ifPresent(why ->
            refusals.add(
                "%s boots afresh each time, since its entry script %s".formatted(host, why)));
    if (boot.isKept()) {
      isUsed = true;
      boot.restore(host);
      host.disk().sync();
      new LinuxHost(host).note(host + " started from the kept disk of a first boot");
    }
  }

  private static FirstBoot firstBoot(Host host, ContainerSpec spec) throws IOException {
    if (CACHE.containsKey(host.name())) {
      FirstBoot known = CACHE.get(host.name()).boot();
      if (known.isOf(host, spec.command(), spec.environment())) {
        return known;
      }
      CACHE.remove(host.name()).folder().delete();
    }
    WorkDirectory folder = WorkDirectory.create("disk", HarnessId.own()).withAlikePaths();
    FirstBoot boot =
        new FirstBoot(host, spec.command(), spec.environment(), folder.nodeDirectory(host.name()));
    CACHE.put(host.name(), new Entry(boot, folder));
    return boot;
  }

  boolean isUsed() {
    return isUsed;
  }

  List<String> refusals() {
    return refusals.stream().map(Secrets::masked).toList();
  }
}
