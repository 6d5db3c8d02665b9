package dev.ordeal.harness.environment.local;

import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Stops processes (SIGSTOP) and lets them continue (SIGCONT), and observes the effect. */
final class ProcessPause {

  private ProcessPause() {}

  /** Stops the processes, and returns what was observed on each node. */
  static Map<String, Effect> begin(List<NodeProcess> processes) throws IOException {
    // A paused process does not answer. Mark it first, or its silence would count as a defect.
    Map<NodeProcess, List<Long>> pids = pids(processes);
    processes.forEach(process -> process.markPaused(true));
    send("STOP", pids);
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : processes) {
      effects.put(
          process.node(),
          pids.get(process).isEmpty()
              ? nothingToSignal(process, Status.REFUSED)
              : PauseObserver.stop(process::pids));
    }
    return effects;
  }

  /** Lets the processes continue, and starts the programs that were to start meanwhile. */
  static Map<String, Effect> end(List<NodeProcess> processes)
      throws IOException, InterruptedException {
    Map<NodeProcess, List<Long>> pids = pids(processes);
    send("CONT", pids);
    Map<String, Effect> effects = new LinkedHashMap<>();
    for (NodeProcess process : processes) {
      effects.put(process.node(), resumed(process, pids.get(process)));
    }
    for (NodeProcess process : processes) {
      effects.put(process.node(), process.startProgramsAfter(effects.get(process.node())));
    }
    return effects;
  }

  private static Effect resumed(NodeProcess process, List<Long> pids) {
    if (pids.isEmpty()) {
      return nothingToSignal(process, process.exitedByItself() ? Status.PARTLY : Status.INSTALLED);
    }
    Effect effect = PauseObserver.awaitResumed(pids);
    if (effect.status() == Status.INSTALLED) {
      process.markPaused(false);
    }
    return effect;
  }

  private static Map<NodeProcess, List<Long>> pids(List<NodeProcess> processes) {
    Map<NodeProcess, List<Long>> pids = new LinkedHashMap<>();
    processes.forEach(process -> pids.put(process, process.pids()));
    return pids;
  }

  private static void send(String signal, Map<NodeProcess, List<Long>> pids) throws IOException {
    Signals.send(signal, pids.values().stream().flatMap(List::stream).toList());
  }

  private static Effect nothingToSignal(NodeProcess process, Status status) {
    return new Effect(
        status, "no process to signal: " + process.node() + " " + process.situation());
  }
}
