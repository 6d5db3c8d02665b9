package dev.ordeal.report.page;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.log.ProcessMark;
import dev.ordeal.report.log.SuspectRanking;
import dev.ordeal.report.page.Story.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Puts the faults, leaders, operations and suspects of a trial into the order of a story. */
final class StoryWriter {
  /** A story with more rows than this begins shortly before its last good moment. */
  private static final int SHORT_ROWS = 40;

  private static final int ROWS_BEFORE = 6;

  /** More operations than this between two other rows share one row. */
  private static final int SINGLE_OPERATIONS = 2;

  /** A moment; the index in the history orders events of the same time. */
  private record Moment(long nanos, long index) {
    static final Comparator<Moment> ORDER =
        Comparator.comparingLong(Moment::nanos).thenComparingLong(Moment::index);

    static Moment of(Event event) {
      return new Moment(event.time(), event.index());
    }

    static Moment after(long nanos) {
      return new Moment(nanos, Long.MAX_VALUE);
    }
  }

  /**
   * A row without its lanes.
   *
   * @param effect changes the states, and returns whether the row is worth showing
   */
  private record Step(
      Moment moment,
      Kind kind,
      List<String> at,
      String words,
      String note,
      BooleanSupplier effect) {}

  /** The operations between two other rows. */
  private static final class Stretch {
    final List<ClientOperation> first = new ArrayList<>();
    final TreeSet<String> nodes = new TreeSet<>();
    Moment begin = Moment.after(Long.MAX_VALUE);
    long count;
    long succeeded;

    void add(ClientOperation operation) {
      if (++count <= SINGLE_OPERATIONS) {
        first.add(operation);
      }
      if (Moment.ORDER.compare(Moment.of(operation.call()), begin) < 0) {
        begin = Moment.of(operation.call());
      }
      succeeded += operation.succeeded() ? 1 : 0;
      nodes.add(operation.node());
    }
  }

  private final ReportData report;
  private final FailureMoment failure;
  private final List<String> nodes;
  private final NodeStates states;
  private final Set<String> started = new HashSet<>();
  private final List<Step> steps = new ArrayList<>();

  private StoryWriter(ReportData report, FailureMoment failure) {
    this.report = report;
    this.failure = failure;
    this.nodes = report.nodes();
    this.states = new NodeStates(nodes);
  }

  /**
   * Returns the story of a trial with a history.
   *
   * @param log the lines of the nodes, which reveal processes that exit by themselves
   */
  static Story of(
      ReportData report, FailureMoment failure, List<LogLine> log, Optional<Suspects> suspects) {
    StoryWriter writer = new StoryWriter(report, failure);
    writer.faults();
    if (report.isTest()) {
      report.eachEvent(writer::ofTest);
    }
    report.events().leaderships().forEach(writer::leaders);
    report.events().traps().forEach(writer::trap);
    log.forEach(writer::process);
    suspects.ifPresent(writer::suspects);
    writer.operations();
    return writer.story();
  }

  /**
   * Adds a row for each of the first suspects that half of the passing runs lack, or that none has
   * with its numbers.
   */
  private void suspects(Suspects suspects) {
    for (int i = 0; i < suspects.first().size(); i++) {
      SuspectRanking.Suspect suspect = suspects.lines().get(i);
      LogLine line = suspect.line();
      if (2 * suspect.onNode() <= suspects.passing() || suspect.exactly() == 0) {
        Moment moment = Moment.after(Math.min(afterStart(line), failure.nanos() - 1));
        String words = line.node() + ": " + line.text();
        show(moment, Kind.SUSPECT, line.node(), words, "suspect " + (i + 1));
      }
    }
  }

  /**
   * Returns the time of a line, moved to the start of its process if rounding down put it before
   * that start.
   */
  private long afterStart(LogLine line) {
    return steps.stream()
        .filter(step -> step.kind() == Kind.HEAL && step.at().contains(line.node()))
        .mapToLong(step -> step.moment().nanos())
        .filter(nanos -> nanos <= line.nanos() + MergedLog.ROUNDING_NANOS)
        .reduce(line.nanos(), Math::max);
  }

  private void show(Moment moment, Kind kind, String node, String words, String note) {
    steps.add(new Step(moment, kind, List.of(node), words, note, () -> true));
  }

  private void change(Moment moment, Kind kind, List<String> at, String words, Runnable effect) {
    BooleanSupplier shown =
        () -> {
          effect.run();
          return !words.isEmpty();
        };
    steps.add(new Step(moment, kind, at, words, "", shown));
  }

  private void faults() {
    Map<Long, Event> begins = new HashMap<>();
    Map<Long, Event> ends = new HashMap<>();
    report.eachEvent(event -> {
      if (event.isNemesis()
          && event.type() == EventType.INVOKE
          && event.operation().value() instanceof Map<?, ?> value
          && (value.containsKey("strike") || value.containsKey("lost"))) {
        long number = value.get("strike") instanceof Number strike ? strike.longValue() : 0;
        (event.operation().f().startsWith("stop-") ? ends : begins).put(number, event);
      }
    });
    List<FaultWindow> faults = report.history().faults();
    Map<Long, List<FaultWindow>> byBegin =
        faults.stream().collect(Collectors.groupingBy(FaultWindow::beginNanos));
    for (FaultWindow fault : faults) {
      Optional<Event> begin =
          Optional.ofNullable(begins.get(fault.number()))
              .filter(event -> event.time() == fault.beginNanos());
      Map<?, ?> details =
          begin.isPresent() ? (Map<?, ?>) begin.get().operation().value() : Map.of();
      change(
          begin.map(Moment::of).orElse(new Moment(fault.beginNanos(), 0)),
          Kind.FAULT,
          marked(fault),
          FaultWords.begin(fault, details),
          () -> states.begin(fault, details));
      if (fault.healBeginNanos() != FaultWindow.NEVER && !details.containsKey("lost")) {
        Event end = ends.get(fault.number());
        end(
            fault,
            end == null ? new Moment(fault.healBeginNanos(), 0) : Moment.of(end),
            byBegin.getOrDefault(fault.healBeginNanos(), List.of()));
      }
    }
  }

  /**
   * A walk records the effect of a new fault also as the end of the fault that it replaces. If that
   * was unobserved, the new fault may have got later evidence.
   */
  private static boolean replaces(FaultWindow next, FaultWindow fault) {
    return next.installing().equals(fault.healing())
        || (fault.healing().unobserved()
            && next.fault().equals(fault.fault())
            && next.what().equals(fault.what()));
  }

  private void end(FaultWindow fault, Moment moment, List<FaultWindow> begunThen) {
    boolean replaced =
        begunThen.stream()
            .anyMatch(next -> next.number() > fault.number() && replaces(next, fault));
    if (replaced || fault.fault().equals("reset")) {
      change(moment, Kind.HEAL, List.of(), "", () -> states.forget(fault));
    } else {
      Runnable effect =
          fault.healing().refused() && !fault.healed() ? () -> {} : () -> states.end(fault);
      change(moment, Kind.HEAL, marked(fault), FaultWords.end(fault), effect);
    }
  }

  /** Returns the nodes whose lanes get a mark when the fault begins or ends. */
  private static List<String> marked(FaultWindow fault) {
    return fault.fault().equals("partition") ? List.of() : fault.nodes();
  }

  /** Adds what a simulation test has recorded of its settings and its threads. */
  private void ofTest(Event event) {
    String note =
        switch (event.operation().f()) {
          case "set" -> "drawn setting";
          case "fault" -> "your code";
          case "threads" -> "waiting";
          default -> "";
        };
    if (!note.isEmpty() && event.operation().value() instanceof List<?> lines) {
      lines.stream()
          .map(Object::toString)
          .forEach(
              line -> show(Moment.of(event), Kind.DECIDING, line.split("[ .]", 2)[0], line, note));
    }
  }

  private void trap(TrialEvents.Trap trap) {
    String words = trap.node() + " is just " + trap.event();
    show(new Moment(trap.nanos(), -1), Kind.DECIDING, trap.node(), words, "event");
  }

  private void leaders(TrialEvents.Leadership sample) {
    BooleanSupplier effect = () -> states.lead(sample.leaders().values());
    steps.add(new Step(Moment.after(sample.nanos()), Kind.LEADER, List.of(), "", "", effect));
  }

  /** Names the leaders from the lanes, since a sample may name a node that has gone down. */
  private String leaderWords(List<Lane> lanes) {
    List<String> leaders =
        nodes.stream().filter(node -> lanes.get(nodes.indexOf(node)).leads()).toList();
    return leaders.isEmpty()
        ? "No node is seen to lead"
        : String.join(" ", leaders) + (leaders.size() == 1 ? " is" : " are") + " seen to lead";
  }

  /** Adds a step if the line is the environment's note that a node's process started or exited. */
  private void process(LogLine line) {
    Optional<ProcessMark> mark = ProcessMark.of(line);
    if (mark.isEmpty()) {
      return;
    }
    String node = line.node();
    Moment moment = Moment.after(line.nanos());
    boolean simulated = line.thread().equals(ProcessMark.SIMULATED_THREAD);
    if (simulated && started.add(node) && line.nanos() >= -MergedLog.ROUNDING_NANOS) {
      states.exit(node); // A test starts its nodes one after the other.
    }
    if (mark.get() != ProcessMark.STARTED) {
      change(moment, Kind.FAULT, List.of(node), node + " exits by itself", () -> states.exit(node));
    } else {
      steps.add(
          new Step(
              moment, Kind.HEAL, List.of(node), "Start " + node, "", () -> states.restart(node)));
    }
  }

  private void operations() {
    if (failure.wrong().isEmpty()) {
      String words = VerdictHeader.of(report).headline();
      List<String> named =
          nodes.stream().filter(List.of(words.split("[^\\w-]+", -1))::contains).toList();
      boolean waited =
          report.events().broken().filter(TrialEvents.Broken::isStandstill).isPresent();
      Moment moment = waited ? new Moment(failure.nanos(), -1) : Moment.after(failure.nanos());
      steps.add(new Step(moment, Kind.FAILURE, named, words, "", () -> true));
    }
    TreeMap<Moment, Stretch> stretches = new TreeMap<>(Moment.ORDER);
    stretches.put(new Moment(Long.MIN_VALUE, 0), new Stretch());
    stretches.put(Moment.after(failure.nanos()), new Stretch());
    steps.forEach(step -> stretches.put(step.moment(), new Stretch()));
    for (ReportedOperation each : failure.roles().keySet()) {
      stretches.put(new Moment(each.callNanos(), each.callIndex()), new Stretch());
    }
    Map<Long, ReportedOperation> deciding = new HashMap<>();
    failure.roles().keySet().forEach(each -> deciding.put(each.callIndex(), each));
    Map<ReportedOperation, String> words = new HashMap<>();
    ClientOperation.each(
        report,
        each -> {
          ReportedOperation known = deciding.get(each.call().index());
          if (known != null && known.callNanos() == each.call().time()) {
            words.put(known, each.words());
          } else {
            stretches.floorEntry(Moment.of(each.call())).getValue().add(each);
          }
        });
    failure
        .roles()
        .forEach((each, role) -> deciding(each, words.getOrDefault(each, each.label()), role));
    stretches.values().forEach(this::stretch);
  }

  /** Adds an operation at the time of its call, or a wrong answer at the time of its return. */
  private void deciding(ReportedOperation operation, String words, String role) {
    boolean wrong = failure.wrong().equals(Optional.of(operation));
    Moment moment =
        wrong && operation.returned()
            ? new Moment(operation.returnNanos(), operation.returnIndex())
            : new Moment(operation.callNanos(), operation.callIndex());
    show(moment, wrong ? Kind.FAILURE : Kind.DECIDING, operation.node(), words, role);
  }

  private void stretch(Stretch stretch) {
    if (stretch.count <= SINGLE_OPERATIONS) {
      stretch.first.forEach(
          each -> show(Moment.of(each.call()), Kind.OPERATIONS, each.node(), each.words(), ""));
      return;
    }
    String outcome =
        stretch.succeeded == stretch.count
            ? "all"
            : stretch.succeeded == 0 ? "none" : Phrases.number(stretch.succeeded);
    String words = Phrases.count(stretch.count, "operation") + ", " + outcome + " successful";
    steps.add(
        new Step(
            stretch.begin, Kind.OPERATIONS, List.copyOf(stretch.nodes), words, "", () -> true));
  }

  private Story story() {
    steps.sort(Comparator.comparing(Step::moment, Moment.ORDER));
    List<Story.Row> rows = new ArrayList<>();
    int end = 0;
    boolean failed = false;
    for (Step step : steps) {
      if (step.effect().getAsBoolean()) {
        long nanos = step.moment().nanos();
        List<Lane> lanes = states.lanes();
        String words = step.kind() == Kind.LEADER ? leaderWords(lanes) : step.words();
        rows.add(new Story.Row(nanos, step.kind(), step.at(), words, step.note(), lanes));
        boolean leadsThere = !failed && nanos <= failure.nanos();
        end = leadsThere || step.kind() == Kind.DECIDING ? rows.size() : end;
        failed |= step.kind() == Kind.FAILURE;
      }
    }
    int begin = 0;
    while (end > SHORT_ROWS
        && begin + ROWS_BEFORE < end
        && !matters(rows.get(begin + ROWS_BEFORE))) {
      begin++;
    }
    return new Story(
        nodes, rows.subList(0, begin), rows.subList(begin, end), rows.subList(end, rows.size()));
  }

  private boolean matters(Story.Row row) {
    return row.nanos() >= failure.lastGoodNanos() || !row.note().isEmpty();
  }
}
