package dev.ordeal.runner.walker;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Pods;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.simulated.machine.MachineCluster;
import dev.ordeal.harness.target.PodFault;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.nemesis.ProcessFault;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.owntests.StepRunner;
import dev.ordeal.runner.phases.NemesisProcess;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.phases.Victims;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.TimeText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Takes nodes out and brings them back. The history gets ordinary faults: one for each process and
 * disk, and at most one partition and one delay at a time. A simulation can delay a single link
 * beside that.
 */
public final class FaultInjector {
  private static final long MILLI = 1_000_000;
  private static final String PARTITION = Way.CUT.fault();
  private static final String DELAY = "delay";
  private static final String SHUTDOWN = ProcessFault.Kind.SHUTDOWN.word();
  private static final String DISK_OF = "disk of ";

  private static final String FAILED_DISK_OF = "failed disk of ";

  private static final String INJECTED = "injected ";

  private record InForce(int number, FaultInjection injection, Cluster on) {}

  private record Link(String from, String to) {}

  /** A fault that is only recorded, because it is over already. */
  private record Past(String family, List<String> nodes, CompletionStage<Evidence> seen)
      implements FaultInjection {
    @Override
    public String what() {
      return String.join(" ", nodes);
    }

    @Override
    public Map<String, Object> details() {
      return Map.of("nodes", nodes);
    }

    @Override
    public CompletionStage<Evidence> inject(Cluster cluster) {
      return seen;
    }

    @Override
    public CompletionStage<Evidence> heal(Cluster cluster) {
      return seen;
    }
  }

  private final NemesisProcess nemesis;
  private final Deployment deployment;
  private final Optional<StepRunner> tests;

  /** The cluster that gets the faults. In a simulation, they take no time there. */
  private final Cluster cluster;

  private final Set<String> cut = new TreeSet<>();
  private final Set<Link> held = new LinkedHashSet<>();

  /** The faults in force, by their place: a node, its disk, or the links. */
  private final Map<String, InForce> inForce = new TreeMap<>();

  /** The nodes whose membership is unknown or has ended. They do not count as in. */
  private final Set<String> nonMembers = new TreeSet<>();

  /** The nodes that no step starts, since they were removed. */
  private final Set<String> retired = new TreeSet<>();

  /** The partition of an {@link WalkStep.Inject}, which adds to the walk's own cuts. */
  private Optional<FaultInjection> injectedCut = Optional.empty();

  private int numbers;

  public FaultInjector(RunningTrial trial) {
    this(trial, Optional.empty());
  }

  FaultInjector(RunningTrial trial, Optional<StepRunner> tests) {
    this.tests = tests;
    this.deployment = trial.deployment();
    this.nemesis = trial.nemesis();
    this.numbers = nemesis.highestNumber();
    this.cluster =
        deployment.trace().isPresent() && deployment.cluster() instanceof MachineCluster<?> machines
            ? machines.prompt()
            : deployment.cluster();
  }

  /** Returns the nodes that are not taken out. */
  public List<String> in() {
    return cluster.nodes().stream()
        .filter(node -> runs(node) && !cut.contains(node) && !hasFailedDisk(node))
        .filter(this::isMember)
        .toList();
  }

  boolean isMember(String node) {
    return !nonMembers.contains(node);
  }

  void setMember(String node, boolean isMember) {
    if (isMember) {
      nonMembers.remove(node);
    } else {
      nonMembers.add(node);
    }
  }

  /** Kills a node, which then stays down until {@link #reinstate}. */
  void retire(String node, Runnable then) {
    retired.add(node);
    out(new WalkStep.Out(Way.KILL, List.of(node)), then);
  }

  void reinstate(String node, Runnable then) {
    retired.remove(node);
    back(List.of(node), then);
  }

  /** Shuts a node down, applies a change, and starts it unless a fault keeps it down. */
  void whileStopped(String node, Consumer<Runnable> change, Runnable then) {
    List<String> alone = List.of(node);
    if (!lives(node)) {
      change.accept(then);
      return;
    }
    if (!runs(node)) { // A paused process cannot shut down.
      goOn(alone, () -> whileStopped(node, change, then));
      return;
    }
    Runnable stop = () -> shutDown(node, change, then);
    tests.ifPresentOrElse(listener -> listener.stopping(node, stop), stop);
  }

  private void shutDown(String node, Consumer<Runnable> change, Runnable then) {
    List<String> alone = List.of(node);
    FaultInjection stop = injection(SHUTDOWN, node, Map.of("nodes", alone));
    Runnable start =
        () ->
            goOn(
                !runs(node) && inForce.get(node).injection().equals(stop) ? alone : List.of(),
                then);
    Join stopped =
        new Join(() -> {
          tests.ifPresent(listener -> listener.stopped(node));
          change.accept(start);
        });
    begin(node, stop, deployment.cluster(), stopped);
    inForce.put(node, new InForce(numbers, stop, cluster));
    stopped.run();
  }

  void move(String node, Runnable then) {
    whileStopped(
        node,
        start -> {
          note(
              WalkStep.Move.WORD,
              List.of(node),
              "its address is now " + ((Containers) deployment).move(node));
          start.run();
        },
        then);
  }

  void recreate(String node, Consumer<DiscardedFiles> discarded, Runnable then) {
    whileStopped(
        node,
        start ->
            ((Containers) deployment)
                .recreate(node)
                .whenComplete((files, failure) ->
                    deployment
                        .loop()
                        .execute(() -> {
                          if (failure != null) {
                            throw new IllegalStateException(
                                failure.getCause().getMessage(), failure);
                          }
                          DiscardedFiles.of(node, files).ifPresent(discarded);
                          note(WalkStep.Recreate.WORD, List.of(node), "it has a new container");
                          start.run();
                        })),
        then);
  }

  void failDns(String node, Runnable then) {
    Join all = new Join(then);
    String place = INJECTED + "DNS of " + node;
    if (!inForce.containsKey(place)) {
      begin(place, new DnsFault((Containers) deployment, node), all);
    }
    all.run();
  }

  void refuse(WalkStep.RefuseHost step, Runnable then) {
    Join all = new Join(then);
    ((Containers) deployment)
        .egress()
        .map(way -> new OutsideOutage(way, step.address()))
        .ifPresent(fault -> begin(place(fault), fault, all));
    all.run();
  }

  void jumpClocks(long nanos, Runnable then) {
    ((SimulatedPrograms) deployment).jumpClocks(nanos);
    note(
        WalkStep.JumpClocks.WORD,
        cluster.nodes(),
        "its clock moved ahead by " + TimeText.of(nanos));
    then.run();
  }

  void injectIntoPods(WalkStep.OfPods step, String node, Runnable then) {
    if (!runs(node)) {
      then.run();
      return;
    }
    PodInjection fault = new PodInjection(step, node, new CompletableFuture<>());
    Runnable end = step.kind() == PodFault.SCALE_DOWN ? then : () -> goOn(List.of(node), then);
    Join begun =
        new Join(() ->
            afterPods(
                ((Pods) deployment).inject(step.kind(), node).thenApply(fault.effect()::complete),
                end));
    begin(node, fault, begun);
    begun.run();
  }

  /** Lets the pods of a node return before its fault is ended in the history. */
  void restorePods(String node, Runnable then) {
    if (deployment instanceof Pods pods && !runs(node)) {
      afterPods(pods.restore(node), then);
    } else {
      then.run();
    }
  }

  private void afterPods(CompletionStage<?> work, Runnable then) {
    work.whenComplete((any, failure) ->
        deployment
            .loop()
            .execute(() -> {
              if (failure != null) {
                throw new IllegalStateException(failure.getMessage(), failure);
              }
              then.run();
            }));
  }

  /** Keeps a fault in force while some work lasts. */
  void during(FaultInjection fault, Consumer<Runnable> work, Runnable then) {
    Runnable end =
        () -> {
          Join ended = new Join(then);
          end(place(fault), ended);
          ended.run();
        };
    Join begun = new Join(() -> work.accept(end));
    begin(place(fault), fault, begun);
    begun.run();
  }

  /** Runs an operator's action, and passes on its observed effect. */
  void act(OperatorAction action, Consumer<Evidence.Effect> then) {
    int number = ++numbers;
    CompletableFuture<Evidence> seen = action.inject(deployment.cluster()).toCompletableFuture();
    Evidence late =
        Evidence.same(List.of(action.node()), Evidence.Status.UNOBSERVED, "it did not end");
    nemesis.begin(
        number,
        action,
        () -> seen,
        () ->
            nemesis.end(
                number,
                () -> action.heal(cluster),
                () -> then.accept(seen.getNow(late).effects().get(action.node()))));
  }

  boolean hasFailedDisk(String node) {
    return inForce.containsKey(FAILED_DISK_OF + node);
  }

  /** A system may well refuse all writes while one of its disks is full. */
  boolean isAnyDiskFull() {
    return inForce.values().stream()
        .anyMatch(
            each -> DiskFault.Kind.FULL.word().equals(each.injection().details().get("kind")));
  }

  /** Returns whether clients may get an answer from a node, now or when it resumes. */
  public boolean lives(String node) {
    return runs(node) || has(node, Way.PAUSE.fault());
  }

  private boolean has(String node, String family) {
    return !runs(node) && inForce.get(node).injection().family().equals(family);
  }

  boolean runs(String node) {
    return !inForce.containsKey(node);
  }

  /** Injects the fault of a step. */
  public void inject(WalkStep fault, Runnable then) {
    switch (fault) {
      case WalkStep.Out out -> out(out, then);
      case WalkStep.Slow slow -> slow(slow, then);
      case WalkStep.Inject any -> injectAny(any.injection(), then);
      default -> {
        int count =
            fault.nodes().stream().mapToInt(((Containers) deployment)::resetConnections).sum();
        if (count > 0) {
          note("reset", fault.nodes(), count + " connections were reset");
        }
        then.run();
      }
    }
  }

  private void injectAny(FaultInjection fault, Runnable then) {
    if (fault.family().equals(PARTITION)) {
      injectedCut = Optional.of(fault);
      recut(true, then);
    } else if (pausesProcesses(fault)) {
      out(new WalkStep.Out(Way.PAUSE, Victims.of(fault)), then);
    } else {
      Join ended =
          new Join(() -> {
            Join all = new Join(then);
            begin(place(fault), fault, isLateLink(fault) ? cluster : deployment.cluster(), all);
            all.run();
          });
      end(place(fault), ended);
      ended.run();
    }
  }

  private void healAny(FaultInjection fault, Runnable then) {
    if (injectedCut.equals(Optional.of(fault))) {
      injectedCut = Optional.empty();
      recut(true, then);
    } else if (pausesProcesses(fault)) {
      heal(new WalkStep.Out(Way.PAUSE, Victims.of(fault)), then);
    } else {
      Join all = new Join(then);
      InForce present = inForce.get(place(fault));
      if (present != null && present.injection().equals(fault)) {
        end(place(fault), all);
      }
      all.run();
    }
  }

  /** A scenario writes this as the walk's own pause, so it must act as that. */
  private static boolean pausesProcesses(FaultInjection fault) {
    return InjectionText.fault(fault).equals(Way.PAUSE.fault());
  }

  private static boolean isLateLink(FaultInjection fault) {
    return InjectionText.fault(fault).equals(InjectionText.LATE_LINK);
  }

  /** Ends the fault of a step, and leaves other faults of its nodes in force. */
  void heal(WalkStep fault, Runnable then) {
    if (fault instanceof WalkStep.Out out) {
      if (out.way().isOfDisk()) {
        back(out.nodes(), then);
      } else if (out.way() == Way.CUT) {
        rejoin(out.nodes(), then);
      } else {
        goOn(
            out.nodes().stream()
                .filter(node -> has(node, out.way().fault()) && !retired.contains(node))
                .toList(),
            then);
      }
      return;
    }
    if (fault instanceof WalkStep.Inject any) {
      healAny(any.injection(), then);
      return;
    }
    Join all = new Join(then);
    endSlow(all);
    all.run();
  }

  /** Where the network holds only one delay, the later one takes the place of the earlier. */
  private String place(FaultInjection fault) {
    boolean isApart =
        !fault.family().equals(DELAY)
            || (isLateLink(fault) && deployment.cluster() instanceof MachineCluster<?>);
    return isApart ? INJECTED + fault.family() : DELAY;
  }

  /** Takes nodes out. */
  public void out(WalkStep.Out step, Runnable then) {
    Join all = new Join(then);
    if (step.way().isOfDisk()) {
      String kind = (step.way() == Way.FULL ? DiskFault.Kind.FULL : DiskFault.Kind.EIO).word();
      for (String node : step.nodes().stream().filter(each -> adds(step.way(), each)).toList()) {
        Map<String, Object> details = Map.of("kind", kind, "nodes", List.of(node));
        begin(FAILED_DISK_OF + node, injection(DiskFault.FAMILY, kind + ": " + node, details), all);
      }
    } else if (step.way() != Way.CUT) {
      for (String node : step.nodes().stream().filter(each -> adds(step.way(), each)).toList()) {
        begin(
            node,
            step.way() == Way.VANISH
                ? new VanishFault((Containers) deployment, node)
                : injection(step.way().fault(), node, Map.of("nodes", List.of(node))),
            all);
      }
    } else if (cluster.nodes().size() > 1 && cut.addAll(step.nodes())) {
      cutAnew(all);
    }
    all.run();
  }

  /**
   * Returns whether a fault would change a node. A paused node can still be killed, and a killed
   * one can still lose its power.
   */
  boolean adds(Way way, String node) {
    if (way.isOfDisk() || way == Way.CUT) {
      return way == Way.CUT ? !cut.contains(node) : !hasFailedDisk(node);
    }
    List<String> severity =
        List.of(
            Way.PAUSE.fault(), SHUTDOWN, Way.KILL.fault(), Way.VANISH.fault(), Way.POWER.fault());
    return runs(node)
        || severity.indexOf(way.fault()) > severity.indexOf(inForce.get(node).injection().family());
  }

  /** Brings nodes back, however they were taken out. */
  public void back(List<String> nodes, Runnable then) {
    List<String> failed = nodes.stream().filter(this::hasFailedDisk).toList();
    if (!failed.isEmpty()) {
      // Many programs stay up after an error of their disk, but wait for a restart.
      Join mended = new Join(() -> back(nodes, then));
      out(
          new WalkStep.Out(Way.KILL, failed),
          () -> {
            failed.forEach(node -> end(FAILED_DISK_OF + node, mended));
            mended.run();
          });
      return;
    }
    Join all = new Join(then);
    if (cut.removeAll(nodes)) {
      cutAnew(all);
    }
    nodes.stream().filter(node -> !retired.contains(node)).forEach(node -> end(node, all));
    all.run();
  }

  /** Reconnects nodes that were cut off, and leaves their processes as they are. */
  public void rejoin(List<String> nodes, Runnable then) {
    recut(cut.removeAll(nodes), then);
  }

  /** Starts or resumes the processes of nodes, and leaves their links as they are. */
  public void goOn(List<String> nodes, Runnable then) {
    Join all = new Join(then);
    nodes.forEach(node -> end(node, all));
    all.run();
  }

  /** Cuts one direction of some links. */
  public void hold(List<String> from, List<String> to, Runnable then) {
    recut(held.addAll(links(from, to)), then);
  }

  /** Ends a {@link #hold}. */
  public void release(List<String> from, List<String> to, Runnable then) {
    recut(held.removeAll(links(from, to)), then);
  }

  private static List<Link> links(List<String> from, List<String> to) {
    return from.stream()
        .flatMap(one ->
            to.stream().filter(other -> !other.equals(one)).map(other -> new Link(one, other)))
        .toList();
  }

  private void recut(boolean changed, Runnable then) {
    Join all = new Join(then);
    if (changed) {
      cutAnew(all);
    }
    all.run();
  }

  /** Records a fault that has taken no time. */
  public void note(String family, List<String> nodes, String seen) {
    CompletableFuture<Evidence> effect =
        CompletableFuture.completedFuture(Evidence.same(nodes, Evidence.Status.INSTALLED, seen));
    nemesis.begin(++numbers, new Past(family, nodes, effect), () -> effect, () -> {});
    nemesis.end(numbers, () -> effect, () -> {});
  }

  /** Returns whether any fault has begun. */
  public boolean hasHadAny() {
    return numbers > 0;
  }

  /** Starts nodes that have exited by themselves, without an entry in the history. */
  public void restart(Set<String> nodes) {
    cluster.start(nodes);
  }

  private void cutAnew(Join all) {
    if (cut.isEmpty() && held.isEmpty() && injectedCut.isEmpty()) {
      end(PARTITION, all);
      return;
    }
    List<List<String>> sides = new ArrayList<>();
    cut.forEach(node -> sides.add(List.of(node)));
    sides.add(cluster.nodes().stream().filter(node -> !cut.contains(node)).toList());
    Map<String, Set<String>> deaf = new LinkedHashMap<>();
    Grudge.between(sides).deaf().forEach((to, from) -> deaf.put(to, new LinkedHashSet<>(from)));
    Set<String> nodes = new TreeSet<>(cut);
    List<String> what = new ArrayList<>();
    if (!cut.isEmpty()) {
      what.add("alone: " + String.join(" ", cut));
    }
    for (Link link : held) {
      deaf.computeIfAbsent(link.to(), any -> new LinkedHashSet<>()).add(link.from());
      nodes.add(link.from());
      what.add("held: " + link.from() + " to " + link.to());
    }
    if (injectedCut.isPresent()) {
      FaultInjection other = injectedCut.get();
      ((Map<?, ?>) other.details().get("deaf"))
          .forEach((to, from) ->
              deaf.computeIfAbsent(to.toString(), any -> new LinkedHashSet<>())
                  .addAll(((List<?>) from).stream().map(Object::toString).toList()));
      nodes.addAll(Victims.of(other));
      what.add(other.what());
    }
    Map<String, Object> details =
        Map.of("nodes", List.copyOf(nodes), "deaf", new Grudge(deaf).toJson());
    begin(PARTITION, injection(PARTITION, String.join(", ", what), details), all);
  }

  /** Makes disks or links slow. */
  public void slow(WalkStep.Slow step, Runnable then) {
    Join all = new Join(then);
    long millis = Math.max(1, step.nanos() / MILLI);
    if (step.part() == WalkStep.Part.LINKS) {
      Impairment delay =
          new Impairment(
              Impairment.Kind.DELAY, step.nodes(), Impairment.Way.BOTH, 1_000_000, step.nanos(), 0);
      Map<String, Object> details = new LinkedHashMap<>(delay.toJson());
      details.put("perMillion", (long) delay.perMillion());
      String what = millis + " ms from and to " + String.join(" ", step.nodes());
      begin(DELAY, injection(DELAY, what, details), all);
    } else {
      for (String node : step.nodes()) {
        Map<String, Object> details =
            new LinkedHashMap<>(Map.of("kind", "slow", "nodes", List.of(node)));
        if (cluster.capabilities().contains(Capability.CLOCK)) {
          details.put("millis", millis); // Only a simulated disk can be as slow as one likes.
        }
        begin(DISK_OF + node, injection(DiskFault.FAMILY, "slow: " + node, details), all);
      }
    }
    all.run();
  }

  /** Ends all faults that take no node out. */
  public void fast(Runnable then) {
    Join all = new Join(then);
    endSlow(all);
    injectedCut.ifPresent(fault -> healAny(fault, all.one()));
    List.copyOf(inForce.keySet()).stream()
        .filter(place -> place.startsWith(INJECTED))
        .forEach(place -> end(place, all));
    all.run();
  }

  private void endSlow(Join all) {
    end(DELAY, all);
    cluster.nodes().forEach(node -> end(DISK_OF + node, all));
  }

  private static FaultInjection injection(String family, String what, Map<String, Object> details) {
    return Faults.BUILT_IN.repeat(family, what, details);
  }

  /** Begins a fault. It replaces the fault in the same place, with no gap between them. */
  private void begin(String place, FaultInjection injection, Join all) {
    begin(place, injection, cluster, all);
  }

  private void begin(String place, FaultInjection injection, Cluster on, Join all) {
    InForce old = inForce.put(place, new InForce(++numbers, injection, on));
    CompletableFuture<Evidence> effect = new CompletableFuture<>();
    if (old != null) {
      nemesis.end(old.number(), () -> effect, all.one());
    }
    nemesis.begin(numbers, injection, () -> effect, all.one());
    injection
        .inject(on)
        .whenComplete((seen, failure) -> {
          if (failure == null) {
            effect.complete(seen);
          } else {
            effect.completeExceptionally(failure);
          }
        });
  }

  private void end(String place, Join all) {
    InForce fault = inForce.remove(place);
    if (fault != null) {
      nemesis.end(fault.number(), () -> fault.injection().heal(fault.on()), all.one());
    }
  }

  /** Runs a callback once all parts have ended. Run it after adding the last part. */
  private static final class Join implements Runnable {
    private final Runnable then;
    private int open = 1;

    Join(Runnable then) {
      this.then = then;
    }

    Runnable one() {
      open++;
      return this;
    }

    @Override
    public void run() {
      if (--open == 0) {
        then.run();
      }
    }
  }
}
