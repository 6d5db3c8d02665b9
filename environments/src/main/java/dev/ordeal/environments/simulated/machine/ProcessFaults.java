package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Kills, starts, pauses and resumes processes, and observes the effect. */
public final class ProcessFaults<M extends Machine> {
  private static final long MILLIS = 1_000_000;
  private static final long GONE_NANOS = MILLIS;

  /** Longer than an idle node ever waits for its next timer. */
  private static final long OBSERVATION_NANOS = 1_000 * MILLIS;

  private static final long START_NANOS = 15_000 * MILLIS;

  /** How long a restart waits for a node to be ready if no other fault is in force. */
  private static final long READY_NANOS = 5_000 * MILLIS;

  private static final long READY_AMID_FAULTS_NANOS = 500 * MILLIS;

  private final MachineObserver<M> observer;
  private final MachineNetwork network;

  public ProcessFaults(MachineObserver<M> observer, MachineNetwork network) {
    this.observer = observer;
    this.network = network;
  }

  /** Kills processes. */
  public CompletionStage<Evidence> kill(Set<String> nodes) {
    return end(nodes, ProcessFaults::kill);
  }

  static String kill(Machine machine) {
    machine.keepDown();
    return machine.lives()
        ? "process " + machine.starts() + " is gone; " + machine.kill("it is killed")
        : "no process was running";
  }

  /** Cuts the power of machines. */
  public CompletionStage<Evidence> powerOff(Set<String> nodes) {
    return end(nodes, machine -> "the power is off; " + machine.powerOff());
  }

  /** Kills processes and deletes their data. */
  public CompletionStage<Evidence> wipe(Set<String> nodes) {
    return end(nodes, machine -> kill(machine) + "; " + machine.erase() + " files are deleted");
  }

  private CompletionStage<Evidence> end(Set<String> nodes, Function<Machine, String> action) {
    Map<String, String> words = new TreeMap<>();
    for (M machine : observer.chosen(nodes)) {
      words.put(machine.name(), action.apply(machine));
    }
    return observer.later(
        GONE_NANOS,
        nodes,
        machine ->
            machine.lives()
                ? new Effect(Status.REFUSED, "process " + machine.starts() + " is still running")
                : new Effect(Status.INSTALLED, words.get(machine.name())));
  }

  public CompletionStage<Evidence> start(Set<String> nodes) {
    List<M> starting =
        observer.chosen(nodes).stream().filter(each -> !each.lives() || each.runs()).toList();
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    start(starting, nodes, () -> seen.complete(observer.evidence(nodes, ProcessFaults::started)));
    return seen;
  }

  /** Starts those of these nodes whose processes exited by themselves. */
  public CompletionStage<Evidence> startHalted(Set<String> nodes, String healed) {
    return start(
        observer.chosen(nodes).stream()
            .filter(each -> each.hasHalted() && !each.staysDown())
            .toList(),
        nodes,
        healed);
  }

  /** Starts processes; the other nodes are not observed. */
  public CompletionStage<Evidence> start(List<M> starting, Set<String> nodes, String healed) {
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    start(
        starting,
        nodes,
        () -> seen.complete(observer.evidence(nodes, each -> started(each, starting, healed))));
    return seen;
  }

  private static Effect started(Machine machine, List<? extends Machine> starting, String healed) {
    Effect effect =
        starting.contains(machine)
            ? started(machine)
            : new Effect(Status.INSTALLED, "no process had exited");
    return new Effect(effect.status(), healed + effect.seen());
  }

  /** Starts processes and continues when they are ready, or at the time limit. */
  private void start(List<M> starting, Collection<String> affected, Runnable then) {
    boolean undisturbed =
        network.isWhole()
            && observer.all().stream()
                .allMatch(each -> each.runs() || affected.contains(each.name()));
    starting.forEach(Machine::start);
    observer.await(
        () -> starting.stream().allMatch(each -> each.isListening() || each.hasHalted()),
        START_NANOS,
        () ->
            observer.await(
                () -> starting.stream().allMatch(each -> each.isReady() || each.hasHalted()),
                undisturbed ? READY_NANOS : READY_AMID_FAULTS_NANOS,
                then));
  }

  /** Describes whether a started process serves clients. */
  public static Effect started(Machine machine) {
    if (!machine.lives()) {
      return new Effect(
          Status.REFUSED, "process " + machine.starts() + " exited: " + machine.lastWords());
    }
    if (!machine.runs()) {
      return new Effect(Status.REFUSED, "the process is paused: resume it instead");
    }
    return machine.isListening()
        ? new Effect(
            Status.INSTALLED,
            "process "
                + machine.starts()
                + " answers clients, "
                + (machine.isReady() ? "ready" : "not ready yet"))
        : new Effect(Status.PARTLY, "process " + machine.starts() + " does not listen");
  }

  public CompletionStage<Evidence> pause(Set<String> nodes) {
    Map<String, Long> before = new TreeMap<>();
    for (M machine : observer.chosen(nodes)) {
      if (machine.lives()) {
        machine.pause();
        before.put(machine.name(), machine.steps());
      }
    }
    return observer.later(OBSERVATION_NANOS, nodes, machine -> paused(machine, before));
  }

  private static Effect paused(Machine machine, Map<String, Long> before) {
    if (!machine.lives()) {
      return new Effect(Status.REFUSED, "no process is running");
    }
    long steps = machine.steps() - before.get(machine.name());
    int waiting = machine.inputsWaiting();
    return new Effect(
        steps == 0 && waiting > 0 ? Status.INSTALLED : Status.REFUSED,
        "handled " + steps + " inputs within 1 s, while " + waiting + " are waiting");
  }

  public CompletionStage<Evidence> resume(Set<String> nodes) {
    Map<String, Long> before = new TreeMap<>();
    for (M machine : observer.chosen(nodes)) {
      if (machine.lives()) {
        before.put(machine.name(), machine.steps());
        machine.resume();
      }
    }
    return observer.later(OBSERVATION_NANOS, nodes, machine -> resumed(machine, before));
  }

  private static Effect resumed(Machine machine, Map<String, Long> before) {
    if (!machine.lives()) {
      return new Effect(Status.INSTALLED, "no process is running");
    }
    long steps = machine.steps() - before.get(machine.name());
    return new Effect(
        steps > 0 ? Status.INSTALLED : Status.REFUSED, "handled " + steps + " inputs within 1 s");
  }
}
