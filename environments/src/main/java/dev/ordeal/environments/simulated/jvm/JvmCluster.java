package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Answers;
import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.Leaders;
import dev.ordeal.environments.simulated.machine.MachineCluster;
import dev.ordeal.environments.simulated.machine.MachineNetwork;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.nemesis.ProcessFault;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.ThreadStall;
import dev.ordeal.simulator.net.HostNetwork;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Injects faults into simulated hosts that run Java programs. */
final class JvmCluster extends MachineCluster<JvmMachine> {
  static final Set<Capability> CAPABILITIES =
      Set.of(
          Capability.PARTITION,
          Capability.KILL,
          Capability.PAUSE,
          Capability.DELAY,
          Capability.LOSS,
          Capability.DUPLICATE,
          Capability.REORDER,
          Capability.CLOCK,
          Capability.WALL_CLOCK,
          Capability.POWER,
          Capability.WIPE,
          Capability.DISK_SLOW,
          Capability.DISK_FULL,
          Capability.DISK_EIO,
          Capability.DISK_FLIP,
          Capability.DISK_TRUNCATE,
          Capability.DISK_OLDER,
          Capability.PAUSE_THREAD,
          Capability.RESET,
          Capability.UPGRADE,
          Capability.ACTION,
          Capability.HEAL_CORE);

  private static final long SECOND = 1_000_000_000L;

  private static final long START_SECONDS = 15;

  private final SimulationLoop loop;
  private final Map<String, JvmMachine> machines;
  private final ClientHost clients;
  private final ClusterActions actions;
  private final DamageFaults damage;
  private final Map<String, ThreadStall> stalls = new HashMap<>();
  private Map<String, String> leaders;
  private long askedAt;

  JvmCluster(
      SimulationLoop loop,
      MachineNetwork network,
      Map<String, JvmMachine> machines,
      ClientHost clients,
      ClusterActions actions,
      DamageFaults damage) {
    super(loop, network, machines);
    this.loop = loop;
    this.machines = machines;
    this.clients = clients;
    this.actions = actions;
    this.damage = damage;
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return kind.isDamage()
        ? restarting(nodes, machine -> damage.inflict(kind, machine))
        : super.spoil(kind, nodes);
  }

  @Override
  public CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return kind.isDamage() ? restarting(nodes, damage::heal) : super.restore(kind, nodes);
  }

  /** Completes when the nodes listen again, or have given up. */
  private CompletionStage<Evidence> restarting(
      Set<String> nodes, Function<JvmMachine, Evidence.Effect> action) {
    return atOnce(nodes, action)
        .thenCompose(evidence -> {
          CompletableFuture<Evidence> seen = new CompletableFuture<>();
          observer()
              .await(
                  () ->
                      observer().chosen(nodes).stream()
                          .allMatch(each -> each.isListening() || !each.runs()),
                  START_SECONDS * SECOND,
                  () -> seen.complete(evidence));
          return seen;
        });
  }

  private CompletionStage<Evidence> atOnce(
      Set<String> nodes, Function<JvmMachine, Evidence.Effect> action) {
    return observer()
        .to(nodes, () -> CompletableFuture.completedFuture(observer().evidence(nodes, action)));
  }

  /** Does not wait for the thread, since it may take the next request to make it work. */
  @Override
  public CompletionStage<Evidence> pauseThread(int call, Set<String> nodes) {
    return atOnce(
        nodes,
        machine -> {
          Optional<ThreadStall> stall = new LinuxHost(machine.host()).stallThread(call);
          if (stall.isEmpty()) {
            return new Evidence.Effect(
                Evidence.Status.REFUSED,
                machine.host().isRunning()
                    ? "it runs a Java program, and pause:thread is for Linux programs"
                    : "no process is running");
          }
          stalls.put(machine.name(), stall.get());
          return stalled(machine);
        });
  }

  private Evidence.Effect stalled(JvmMachine machine) {
    return Optional.ofNullable(stalls.get(machine.name()))
        .flatMap(ThreadStall::victim)
        .map(words -> new Evidence.Effect(Evidence.Status.INSTALLED, words))
        .orElse(
            new Evidence.Effect(Evidence.Status.UNOBSERVED, "no thread has made that call yet"));
  }

  @Override
  public CompletionStage<Evidence> resumeThread(Set<String> nodes) {
    return atOnce(
        nodes,
        machine -> {
          Optional.ofNullable(stalls.remove(machine.name())).ifPresent(ThreadStall::end);
          return new Evidence.Effect(Evidence.Status.INSTALLED, "no thread is held");
        });
  }

  @Override
  public Optional<Evidence> effectSoFar(FaultInjection fault, List<String> nodes) {
    return fault.family().equals(ProcessFault.Kind.PAUSE.word())
        ? Optional.of(observer().evidence(nodes, this::stalled))
        : super.effectSoFar(fault, nodes);
  }

  @Override
  public CompletionStage<Evidence> reset(Set<String> nodes) {
    int count = nodes.stream().mapToInt(this::resetConnections).sum();
    Evidence.Status status = count > 0 ? Evidence.Status.INSTALLED : Evidence.Status.UNOBSERVED;
    return CompletableFuture.completedFuture(
        Evidence.same(nodes, status, count + " connections were reset"));
  }

  boolean hasConnections(String node) {
    return others(node).anyMatch(machines.get(node).host().network()::isConnectedTo);
  }

  int resetConnections(String node) {
    return others(node).mapToInt(machines.get(node).host().network()::resetConnections).sum();
  }

  private Stream<HostNetwork> others(String node) {
    return Stream.concat(
            Stream.of(clients.host()),
            machines.keySet().stream()
                .filter(each -> !each.equals(node))
                .map(each -> machines.get(each).host()))
        .map(Host::network);
  }

  @Override
  public CompletionStage<Evidence> act(OperatorAction action) {
    return actions.act(action);
  }

  @Override
  public CompletionStage<Evidence> upgrade(Set<String> nodes) {
    return shutDown(nodes)
        .thenApply(ended -> {
          nodes.forEach(node ->
              act(new OperatorAction(OperatorAction.Verb.UPGRADE, ActionFault.UPGRADE, node)));
          return ended;
        });
  }

  /** Only simulation tests and actions have this fault. */
  @Override
  public CompletionStage<Evidence> shutDown(Set<String> nodes) {
    Duration grace =
        nodes.stream()
            .map(node -> machines.get(node).stopGrace())
            .max(Duration::compareTo)
            .orElse(Duration.ZERO);
    Map<String, Integer> asked = new LinkedHashMap<>();
    nodes.forEach(node -> asked.put(node, machines.get(node).starts()));
    Predicate<JvmMachine> lingers = each -> each.lives() && each.starts() == asked.get(each.name());
    observer().chosen(nodes).forEach(JvmMachine::terminate);
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    observer()
        .await(
            () -> observer().chosen(nodes).stream().noneMatch(lingers),
            grace.toNanos(),
            () ->
                seen.complete(
                    observer()
                        .evidence(
                            nodes,
                            each ->
                                new Evidence.Effect(
                                    Evidence.Status.INSTALLED,
                                    lingers.test(each)
                                        ? "killed %s s after SIGTERM; %s"
                                            .formatted(grace.toSeconds(), each.kill("it is killed"))
                                        : "no process runs after SIGTERM"))));
    return seen;
  }

  void forgetLeaders() {
    leaders = null;
  }

  /**
   * Asks the nodes at most once a second, and returns the last answer in between. Asking starts
   * threads in the simulation. If a fault did so, a scenario could not repeat the trial, since it
   * names the fault's victims and never asks.
   */
  @Override
  public CompletionStage<Map<String, String>> leaders() {
    if (leaders != null && loop.now() < askedAt + SECOND) {
      return CompletableFuture.completedFuture(leaders);
    }
    askedAt = loop.now();
    Set<String> living = new TreeSet<>();
    Map<String, CompletableFuture<Map<String, String>>> answers = new LinkedHashMap<>();
    machines.forEach((node, machine) -> {
      if (machine.lives()) {
        living.add(node);
      }
      if (machine.runs()) {
        answers.put(node, clients.leaders(node));
      }
    });
    return Answers.all(answers)
        .thenApply(beliefs -> {
          leaders = Leaders.combine(living, beliefs);
          return leaders;
        });
  }
}
