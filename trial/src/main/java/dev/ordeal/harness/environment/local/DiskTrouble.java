package dev.ordeal.harness.environment.local;

import dev.ordeal.harness.environment.FsyncTimes;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Slows or fills the disks of nodes or makes them fail, and repairs them. */
record DiskTrouble(LocalDisks disks, NodeStarter starter) {

  /** Begins the fault. {@code disks.pl} checks its effect by writing a file. */
  Map<String, Effect> begin(DiskFault.Kind kind, Collection<NodeProcess> nodes) throws IOException {
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : nodes) {
      effects.put(process.node(), begin(kind, process.node()));
    }
    return effects;
  }

  private Effect begin(DiskFault.Kind kind, String node) throws IOException {
    if (kind == DiskFault.Kind.SLOW) {
      return disks.limit(node, FsyncTimes.SLOW_WRITES_PER_SECOND).slow();
    }
    if (kind == DiskFault.Kind.FULL) {
      disks.setFull(node, true);
      return new Effect(Status.INSTALLED, "a new file found no space");
    }
    disks.fail(node);
    return new Effect(Status.INSTALLED, "the file system failed and refuses writes");
  }

  /** Ends the fault, and starts the processes that have exited. */
  Map<String, Effect> end(
      DiskFault.Kind kind, Collection<NodeProcess> nodes, Duration limit, Duration readiness)
      throws IOException, InterruptedException {
    Map<String, Effect> effects = new LinkedHashMap<>();
    if (kind == DiskFault.Kind.SLOW) {
      for (NodeProcess process : nodes) {
        effects.put(process.node(), disks.limit(process.node(), 0).fast());
      }
      return effects;
    }
    List<NodeProcess> starting = new ArrayList<>();
    for (NodeProcess process : nodes) {
      boolean shouldRun = process.exitedByItself();
      if (kind == DiskFault.Kind.FULL) {
        disks.setFull(process.node(), false);
      } else {
        // The file system works again only after a new mount, which the process does not see.
        shouldRun |= process.lives();
        process.kill();
        process.awaitGone();
        disks.recover(process.node());
      }
      if (shouldRun) {
        starting.add(process);
      }
      effects.put(
          process.node(), new Effect(Status.INSTALLED, "repaired; no process had to be started"));
    }
    starter
        .restart(starting, limit, readiness)
        .forEach(
            (node, effect) ->
                effects.put(node, new Effect(effect.status(), "repaired; " + effect.seen())));
    return effects;
  }
}
