package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.TestStage;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.runner.walker.ScheduledFaults;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.net.RequestLog;
import dev.ordeal.workload.Completion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults that a search or a scenario injects into one run: while the test allows them, and
 * while a role starts for the first time.
 */
final class SearchFaults {
  private static final int REQUESTS_MAX = 3;

  private final TestDraw wanted;
  private final TestStage stage;
  private final Sends sends;
  private final OwnThreads threads;
  private final IncidentDraw draw;
  private final List<Scheduled> inherited;
  private final FaultPhases allowed;
  private final FaultPhases starts;
  private final Set<String> starting = new HashSet<>();
  private final List<LandedFault> landed = new ArrayList<>();
  private final List<LandedFault> unhealed = new ArrayList<>();

  /** The name of each node's thread whose event was the last trigger. */
  private final Map<String, String> triggering = new HashMap<>();

  SearchFaults(TestDraw wanted, TestStage stage, Sends sends, OwnThreads threads) {
    this.wanted = wanted;
    this.stage = stage;
    this.sends = sends;
    this.threads = threads;
    this.draw =
        new IncidentDraw(
            wanted.seed(), wanted.run(), sends, moments(wanted.calm()), moments(wanted.troubled()));
    this.inherited = wanted.inherited().stream().map(TestFault::read).toList();
    this.allowed =
        new FaultPhases(
            stage,
            stage.given().stream().filter(line -> !Sends.isOfFirstStart(line)).toList(),
            this::record);
    this.starts =
        new FaultPhases(
            stage, stage.given().stream().filter(Sends::isOfFirstStart).toList(), this::record);
  }

  private static List<Trigger> moments(List<String> words) {
    return words.stream().map(TestFault.READER::trigger).toList();
  }

  /** Hears an event in the thread that has it, and returns whether a fault lands there. */
  boolean hear(ProgramEvent event) {
    ProgramEvent routed = sends.routed(event);
    boolean lands = allowed.hear(routed);
    if (starting.contains(event.host())) {
      lands |= sends.ofFirstStart(routed).map(starts::hear).orElse(false);
    }
    if (lands) {
      triggering.put(
          event.host(),
          event.peer().isPresent() ? event.subject() : Thread.currentThread().getName());
    }
    return lands;
  }

  private void record(Scheduled line) {
    LandedFault fault = new LandedFault(line, stage.deployment().loop().now());
    landed.add(fault);
    if (!Sends.isOfFirstStart(line)) {
      unhealed.add(fault);
    }
    List<String> places = new ArrayList<>();
    List<String> others = new ArrayList<>(ScheduledFaults.victims(line.action()));
    if (line.trigger().orElse(null) instanceof Trigger.AtEvent at) {
      threads
          .line(at.node(), triggering.get(at.node()))
          .ifPresent(place -> {
            places.add(at.node() + " was at " + place);
            others.remove(at.node());
          });
    }
    others.forEach(node -> places.addAll(threads.lines(node)));
    if (places.isEmpty()) { // It hits a dependency, or a thread of a library.
      stage.deployment().cluster().nodes().forEach(node -> places.addAll(threads.lines(node)));
      places.addAll(threads.lines(TestBed.HOST));
    }
    places.addAll(requests(line));
    stage.record(new Operation(TestOutcome.FAULT, StepText.of(line), null), Completion.ok(places));
  }

  /**
   * Names the request at whose send a fault lands, or else those of its victims that are under way.
   */
  private List<String> requests(Scheduled line) {
    TestBed bed = stage.deployment().testBed();
    if (line.trigger().orElse(null) instanceof Trigger.AtEvent at
        && at.kind().action() == ProgramEvent.Kind.SEND) {
      Optional<String> sent =
          bed.ports(at.node()).lastWritten().flatMap(log -> request(log, sending(at, log)));
      if (sent.isPresent()) {
        return List.of(sent.get());
      }
    }
    return ScheduledFaults.victims(line.action()).stream()
        .flatMap(node -> bed.ports(node).unanswered().stream())
        .flatMap(log ->
            request(log, log.client() + " waited for " + log.server() + " to answer").stream())
        .distinct()
        .limit(REQUESTS_MAX)
        .toList();
  }

  private static String sending(Trigger.AtEvent at, RequestLog log) {
    boolean isDone = at.kind().after();
    return at.node().equals(log.client())
        ? log.client() + (isDone ? " had sent to " : " was about to send to ") + log.server()
        : log.server() + (isDone ? " had answered " : " was about to answer ") + log.client();
  }

  private static Optional<String> request(RequestLog log, String who) {
    return RequestText.ofLast(log.requests()).map(text -> who + ": " + text);
  }

  void beginStart(List<String> nodes) {
    starting.addAll(nodes);
    starts.open(inherited.stream().filter(Sends::isOfFirstStart).toList());
  }

  /** Goes on when the faults of a first start have ended, and tells whether any start had one. */
  void endStart(List<String> nodes, Consumer<Boolean> then) {
    nodes.forEach(starting::remove);
    if (starting.isEmpty()) {
      starts.close(() -> then.accept(starts.landed() > 0));
    } else {
      then.accept(starts.landed() > 0);
    }
  }

  void allow(List<TestFault> harms, List<List<String>> services) {
    List<String> nodes = services.stream().flatMap(List::stream).toList();
    stage.record(
        new Operation(
            TestOutcome.ALLOW,
            harms.stream().map(TestFault::word).collect(Collectors.joining(",")),
            null),
        Completion.ok(nodes));
    List<Scheduled> drawn =
        switch (wanted.calm().isEmpty() ? TestDraw.Kind.NOTHING : wanted.kind()) {
          case NOTHING -> List.of();
          case ONE_MORE_FAULT -> List.of(draw.oneMore(harms, services));
          case FAULTS_AND_SETTINGS -> draw.of(harms, services);
        };
    Stream<Scheduled> kept =
        inherited.stream()
            .filter(line ->
                !Sends.isOfFirstStart(line)
                    && harms.contains(TestFault.of(line))
                    && nodes.containsAll(ScheduledFaults.victims(line.action())));
    allowed.open(Stream.concat(kept, drawn.stream()).toList());
  }

  void heal(Runnable then) {
    unhealed.clear();
    allowed.close(then);
  }

  /** Returns whether a fault explains a connection error now. */
  boolean isAnyFelt() {
    long now = stage.deployment().loop().now();
    return unhealed.stream()
        .anyMatch(
            each -> each.isFeltAt(now) && each.couldReachAnything(stage.deployment().testBed()));
  }

  /** Returns the lines of the faults that could reach nothing. */
  List<String> idle() {
    return landed.stream()
        .filter(each -> !each.couldReachAnything(stage.deployment().testBed()))
        .map(each -> StepText.of(each.line()))
        .toList();
  }

  Course course() {
    Course first = starts.course();
    Course later = allowed.course();
    return new Course(
        List.of(),
        Stream.concat(first.doubts().stream(), later.doubts().stream()).toList(),
        Stream.concat(first.steps().stream(), later.steps().stream())
            .sorted(Comparator.comparingLong(Course.Taken::atNanos))
            .toList(),
        Stream.concat(
                moments(first.eventKinds()).stream()
                    .filter(Sends::isOfFirstStart)
                    .map(Trigger::words),
                later.eventKinds().stream())
            .toList(),
        List.of());
  }
}
