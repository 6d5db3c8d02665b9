package dev.ordeal.junit.world;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Unready;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.harness.target.Role;
import dev.ordeal.history.Operation;
import dev.ordeal.junit.docker.SimulatedEngine;
import dev.ordeal.junit.docker.TestContainer;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.TestStage;
import dev.ordeal.runner.walk.TimeText;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.workload.Completion;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One run of a test, as the scheduler's thread sees it: its nodes, their faults, and its end. */
final class RunningTest implements SimulatedEngine.Run {
  private static final long SUPERVISOR_NANOS = 1_000_000_000L;

  /** A program without a port is ready at once, so it gets this long to fail at its start. */
  private static final long FIRST_LOOK_NANOS = 100_000_000L;

  /** How often in a row a node may crash while the test waits for it and no fault is active. */
  private static final int CRASHES_MAX = 3;

  /**
   * A server may listen while it still recovers, and only Testcontainers knew when it was ready.
   */
  private static final long RECOVERY_NANOS = 5_000_000_000L;

  private final TestTarget trial;
  private final TestStage stage;
  private final Runnable done;
  private final TestBed bed;
  private final SearchFaults incidents;
  private final RoleSettings settings;
  private final OwnThreads threads;
  private final RunTime time;
  private final SimulatedEngine engine;
  private final NodeLogs logs = new NodeLogs();
  private final Map<String, Role> roles = new LinkedHashMap<>();
  private final Map<String, Integer> crashes = new LinkedHashMap<>();
  private final Sends sends =
      new Sends(node -> roles.containsKey(node) ? roles.get(node).name() : node);
  private boolean awaitsNodes;
  private boolean over;
  private boolean aimsAtAll;
  private boolean excuses;
  private Optional<Throwable> excused = Optional.empty();

  RunningTest(TestTarget trial, TestStage stage, Runnable done) {
    this.trial = trial;
    this.stage = stage;
    this.done = done;
    this.time = new RunTime(trial.draw().limitMillis());
    this.bed = stage.deployment().testBed();
    this.engine = new SimulatedEngine(this, bed);
    this.threads = new OwnThreads(trial.test(), bed);
    this.incidents = new SearchFaults(trial.draw(), stage, sends, threads);
    this.settings = new RoleSettings(trial, stage);
  }

  Supplier<Course> begin() {
    stage.deployment().watch(this::hear);
    String classPath = trial.joinedClasses();
    EngineConnection.open(new SimulatedWorld(this));
    bed.run(classes -> {
      System.setProperty("java.class.path", classPath);
      Runnable ending =
          trial
              .test()
              .run(classes, new SimulatedWorld(this))
              .map(this::ending)
              .orElse(() -> endUnlessCrashed(Completion.ok(List.of())));
      execute(ending);
    });
    stage.after(SUPERVISOR_NANOS, this::supervise);
    stage.after(
        stage.limitNanos(),
        () -> fail(TestFailure.ofEndless(TimeText.of(stage.limitNanos()), bed.threads())));
    return incidents::course;
  }

  void excuseConnectionErrors() {
    excuses = true;
    stage.record(new Operation(TestOutcome.EXCUSE, null, null), Completion.ok(null));
  }

  /** Returns whether what the test has just thrown ends only this run. */
  boolean excuse(Throwable thrown) {
    excused =
        Optional.of(thrown)
            .filter(any -> excuses && incidents.isAnyFelt())
            .filter(ConnectionErrors::include);
    return excused.isPresent();
  }

  private Runnable ending(Throwable thrown) {
    if (excused.equals(Optional.of(thrown))) {
      String why = "An excused error ended the run during a fault: " + thrown;
      return () -> {
        recordAny(TestOutcome.EXCUSED, List.of(thrown.getClass().getName()));
        endUnlessCrashed(Completion.info(List.of(), why));
      };
    }
    if (TestSkipped.isAssumption(thrown)) {
      Completion skipped = Completion.info(List.of(), String.valueOf(thrown.getMessage()));
      return () -> endUnlessCrashed(skipped);
    }
    TestFailure failure = TestFailure.of(thrown, trial.test());
    return () -> fail(failure);
  }

  /** Hands a task from a simulated thread to the scheduler. */
  void execute(Runnable task) {
    stage.deployment().loop().execute(task);
  }

  TestStage stage() {
    return stage;
  }

  NodeLogs logs() {
    return logs;
  }

  private boolean hear(ProgramEvent event) {
    if (!roles.containsKey(event.host())) {
      return false;
    }
    if (event.kind() == ProgramEvent.Kind.LOG) {
      logs.add(event.host(), event.subject());
    }
    return incidents.hear(event);
  }

  void start(Role usual, Runnable then) {
    Role role = settings.applied(usual);
    List<String> nodes = role.nodeNames();
    bed.start(role);
    add(role);
    incidents.beginStart(nodes);
    // After a fault, the nodes get their full time again.
    await(
        nodes,
        unready ->
            incidents.endStart(
                nodes,
                wasHit -> {
                  bed.settle(role);
                  if (wasHit) {
                    stage.deployment().retransmit();
                    awaitReady(nodes, then);
                  } else {
                    goOn(nodes, unready, then);
                  }
                }));
  }

  private void add(Role role) {
    role.nodeNames().forEach(node -> roles.put(node, role));
    stage.record(
        new Operation(TestOutcome.START, role.name(), null), Completion.ok(role.nodeNames()));
  }

  SimulatedEngine engine() {
    return engine;
  }

  @Override
  public long now() {
    return stage.now();
  }

  @Override
  public void create(Role role) {
    time.noteBoot();
    bed.create(role);
    add(role);
  }

  @Override
  public CachedImage fetch(Host.Loading<CachedImage, EnvironmentException> work)
      throws EnvironmentException {
    try {
      return time.excluding(() -> bed.outside(work));
    } catch (EnvironmentException e) {
      bed.failSetUp(e.getMessage());
      throw e;
    }
  }

  @Override
  public void refuse(String why, List<String> frames) {
    end(Completion.fail(Stream.concat(Stream.of("refused"), frames.stream()).toList(), why));
  }

  /** Returns the role of a container, which faults may hit from now on. */
  Role roleOf(String containerId) {
    TestContainer container =
        engine
            .find(containerId)
            .orElseThrow(() ->
                new IllegalStateException(
                    "the container is not started: call service(container) after its start"));
    container.expectToServe();
    return roles.get(container.node().name());
  }

  private Stream<TestContainer> containers(Collection<String> nodes) {
    return nodes.stream().flatMap(node -> engine.ofNode(node).stream());
  }

  private boolean isServer(String node) {
    return engine.ofNode(node).map(TestContainer::isServer).orElse(true);
  }

  void awaitReady(List<String> nodes, Runnable then) {
    boolean recovers =
        stage.faults().hasHadAny() && containers(nodes).anyMatch(TestContainer::isServer);
    await(
        nodes,
        unready -> goOn(nodes, unready, recovers ? () -> stage.after(RECOVERY_NANOS, then) : then));
  }

  private void await(List<String> nodes, Consumer<Map<String, String>> then) {
    crashes.clear();
    awaitsNodes = true;
    stage.after(FIRST_LOOK_NANOS, () -> stage.awaitReady(nodes, startLimit(nodes), then));
  }

  private long startLimit(List<String> nodes) {
    return nodes.stream()
        .mapToLong(node -> roles.get(node).target().startLimit().toNanos())
        .max()
        .orElse(0);
  }

  private void goOn(List<String> nodes, Map<String, String> unready, Runnable then) {
    if (unready.isEmpty()) {
      awaitsNodes = false;
      restartCrashed();
      then.run();
    } else {
      failAsUnready(unready, startLimit(nodes));
    }
  }

  private void failAsUnready(Map<String, String> unready, long limitNanos) {
    String first = unready.keySet().iterator().next();
    String what =
        "is not ready after %s (%s)%s"
            .formatted(TimeText.of(limitNanos), Unready.text(unready), lastWords(first));
    failFor(first, what);
  }

  private void failFor(String node, String what) {
    bed.suspect(node);
    fail(TestFailure.ofNode(what, node));
  }

  boolean hasLinksBetweenNodes() {
    return roles.size() > 1
        && roles.keySet().stream()
            .anyMatch(node -> engine.ofNode(node).map(TestContainer::hasOwnNetwork).orElse(true));
  }

  /** Returns the nodes of each server that the test has started. */
  List<List<String>> aimAtAll() {
    containers(roles.keySet()).forEach(TestContainer::expectToServe);
    List<List<String>> servers =
        roles.keySet().stream()
            .filter(this::isServer)
            .map(node -> roles.get(node).nodeNames())
            .distinct()
            .toList();
    if (servers.isEmpty()) {
      throw new IllegalStateException(
          "faults() has nothing to hit: call it after the test has started a server or a container");
    }
    aimsAtAll = true;
    return servers;
  }

  boolean aimsAtAll() {
    return aimsAtAll;
  }

  void allowFaults(List<TestFault> harms, List<List<String>> services) {
    incidents.allow(harms, services);
  }

  void heal(Runnable then) {
    aimsAtAll = false;
    List<String> nodes = List.copyOf(roles.keySet());
    incidents.heal(() -> {
      stage.faults().release(nodes, nodes, () -> {});
      stage.faults().back(nodes, stage.deployment()::retransmit);
      stage.record(new Operation("heal", null, null), Completion.ok(null));
      awaitReady(nodes, then);
    });
  }

  private void supervise() {
    if (!over && time.isUsedUp()) {
      over = true;
      stage.record(new Operation(TestOutcome.ABANDON, null, null), Completion.ok(null));
      done.run();
    }
    if (containers(roles.keySet()).anyMatch(TestContainer::isBooting)) {
      time.noteBoot();
    }
    restartCrashed();
    stage.after(SUPERVISOR_NANOS, this::supervise);
  }

  /** A crash that no fault explains fails the test. */
  private void restartCrashed() {
    stage.faults().in().stream()
        .filter(roles::containsKey)
        .forEach(node -> bed.endFailedStart(node, roles.get(node)));
    for (String node : bed.crashed().stream().filter(this::isServer).toList()) {
      if (!stage.faults().hasHadAny()) {
        failFor(node, "has crashed without any fault" + lastWords(node));
      } else if (awaitsNodes
          && stage.faults().in().containsAll(roles.keySet())
          && crashes.merge(node, 1, Integer::sum) > CRASHES_MAX) {
        failFor(node, "cannot start again" + lastWords(node));
      } else if (stage.faults().lives(node)) {
        stage.faults().restart(Set.of(node));
      }
    }
  }

  private String lastWords(String node) {
    return stage
        .deployment()
        .lastException(node)
        .or(() -> logs.last(node))
        .map(words -> ": " + words)
        .orElse("");
  }

  private void endUnlessCrashed(Completion how) {
    if (!stage.faults().hasHadAny()) {
      restartCrashed();
    }
    recordAny(TestOutcome.NOTES, stage.deployment().notes().stream().map(Secrets::masked).toList());
    recordAny(TestOutcome.IDLE, incidents.idle());
    end(how);
  }

  private void recordAny(String function, List<String> texts) {
    if (!over && !texts.isEmpty()) {
      stage.record(new Operation(function, null, null), Completion.ok(texts));
    }
  }

  private void fail(TestFailure failure) {
    if (!over) {
      List<String> hosts = Stream.concat(roles.keySet().stream(), Stream.of(TestBed.HOST)).toList();
      // Testcontainers reports a failed start, whose cause may be a refused system call.
      if (failure.isOfContainerStart()) {
        containers(roles.keySet())
            .reduce((earlier, later) -> later)
            .ifPresent(last -> bed.suspect(last.node().name()));
      }
      // A test starts the dependencies of a node before it.
      List<String> waits =
          hosts.stream()
              .flatMap(node -> threads.waits(node, hosts.subList(0, hosts.indexOf(node))).stream())
              .toList();
      // Shrinking must keep the test's own failure, and not just a spin beside it.
      Stream<String> spin =
          bed.excuseSpin().map(words -> words.replaceFirst("^Thread", "thread")).stream();
      stage.record(
          new Operation(TestOutcome.THREADS, null, null),
          Completion.ok(Stream.concat(spin, waits.stream()).toList()));
    }
    List<String> value =
        Stream.concat(Stream.of(failure.kind()), failure.stack().stream()).toList();
    end(Completion.fail(value, failure.message()));
  }

  private void end(Completion how) {
    if (!over) {
      recordAny(TestOutcome.LATER_DATE, bed.laterDate().map(Object::toString).stream().toList());
      over = true;
      bed.assertions()
          .reached()
          .forEach((message, reached) ->
              stage.record(
                  new Operation(TestOutcome.SOMETIMES, message, null), Completion.ok(reached)));
      stage.record(new Operation(TestOutcome.END, null, null), how);
      done.run();
    }
  }
}
