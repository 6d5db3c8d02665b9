package dev.ordeal.harness.environment.local;

import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Cuts the power of nodes: their processes end, and their disks lose everything that was not forced
 * to them. The processes are stopped first, so that they cannot acknowledge a write that is lost.
 */
record PowerFailure(LocalDisks disks) {

  /** Injects it, and returns what was observed on each node. */
  Map<String, Effect> of(Collection<NodeProcess> nodes) throws IOException {
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : nodes) {
      process.markPaused(true);
      Effect stopped =
          process.lives()
              ? PauseObserver.stop(process::pids)
              : new Effect(Status.INSTALLED, "no process was running");
      if (stopped.status() == Status.INSTALLED) {
        disks.lose(process.node());
      } else {
        effects.put(process.node(), stopped);
      }
      process.kill();
    }
    for (NodeProcess process : nodes) {
      if (!effects.containsKey(process.node())) {
        effects.put(process.node(), ended(process));
      }
    }
    return effects;
  }

  private Effect ended(NodeProcess process) throws IOException {
    Effect gone = process.awaitGone();
    if (gone.status() != Status.INSTALLED) {
      return gone;
    }
    return disks.recover(process.node())
        ? new Effect(Status.INSTALLED, gone.seen() + "; what was not forced to disk is lost")
        : new Effect(Status.PARTLY, gone.seen() + "; but the disk kept what was not forced to it");
  }
}
