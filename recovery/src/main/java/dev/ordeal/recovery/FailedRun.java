package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.Diagnosis.Line;
import dev.ordeal.report.search.Diagnosis.Symptom;
import dev.ordeal.report.search.WriteHistory;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns what a failed run has shown into its {@link Diagnosis}.
 *
 * @param steps those since the stack was last sound
 * @param faultNanos when the first of their faults began
 * @param logs by service
 * @param call the call that those steps have broken
 */
public record FailedRun(
    Target target,
    List<WalkStep> steps,
    long faultNanos,
    Map<String, List<Containers.LogEntry>> logs,
    List<DiscardedFiles> discarded,
    Optional<BrokenCall> call,
    RecoveryResult result) {
  private static final int MOST_LINES_OF_ITEM = 50;

  private List<String> faulted() {
    return ServiceFault.hitBy(target, steps);
  }

  private Diagnosis diagnosis(String what, List<Line> lines, Symptom symptom) {
    return new Diagnosis(
        what + " after " + ServiceFault.describe(target, steps),
        result.cause()
            + " "
            + ServiceFault.places(target, steps)
            + (symptom == Symptom.CRASHES ? " crashes" : ""),
        Stream.concat(call.stream().flatMap(each -> each.lines().stream()), lines.stream())
            .toList(),
        symptom);
  }

  /**
   * Describes a stack that has stayed broken.
   *
   * @param healthy the services whose health checks passed at the last run before any restart
   * @param leftOpen how many connections with an error answer the caller had not closed by then
   */
  public Diagnosis ofRecovery(
      RecoveryRule rule, Optional<ConnectionChange> network, Set<String> healthy, int leftOpen) {
    Observation run = rule.lastUnaided();
    Optional<String> stuck = rule.likelyStuck();
    List<Line> lines = new ArrayList<>();
    lines.add(
        new Line(
            "tests",
            run.testError()
                .map(error ->
                    "%s (%s)"
                        .formatted(ErrorLines.cause(run.output()).orElse(error), rule.course()))
                .orElse("they pass, so they do not notice this failure")));
    run.exits()
        .forEach(exit -> lines.add(new Line(exit.isUnready() ? "pods" : "crash", exit.words())));
    List<String> examined = stuck.map(List::of).orElse(List.copyOf(logs.keySet()));
    lines.addAll(
        NewErrors.lines(
            stuck.map(name -> Map.of(name, logs.get(name))).orElse(logs),
            faultNanos,
            run.endedNanos()));
    List<ConnectionChange.Finding> connections = new ArrayList<>();
    boolean leaks =
        leftOpen > 0
            && stuck.isPresent()
            && stuck.equals(brokenCall().map(step -> step.call().caller()));
    if (leaks) {
      connections.add(
          new ConnectionChange.Finding(
              Symptom.LEAKS_CONNECTIONS,
              "%s never closed %s that had got the error answer"
                  .formatted(stuck.get(), Phrases.count(leftOpen, "connection"))));
    } else if (stuck.isPresent() && network.isPresent()) {
      // A fault of the stuck service itself may have hit its connections to any other.
      (faulted().equals(examined) ? logs.keySet() : faulted())
          .stream()
              .filter(other -> !examined.contains(other))
              .forEach(
                  other -> network.get().between(stuck.get(), other).ifPresent(connections::add));
    }
    connections.forEach(each -> lines.add(new Line("network", each.words())));
    Symptom symptom =
        connections.stream()
            .map(ConnectionChange.Finding::symptom)
            .sorted()
            .findFirst()
            .orElse(rule.wasRepaired() ? Symptom.NEEDS_A_RESTART : Symptom.NO_RESTART_HELPS);
    stuck
        .filter(healthy::contains)
        .map(
            "%s stayed broken while its health check said healthy, so nothing would restart it"
                ::formatted)
        .ifPresent(words -> lines.add(new Line("health", words)));
    if (!rule.wasRepaired()) {
      notRestarted().ifPresent(lines::add);
    }
    lines.addAll(DiscardedFiles.lines(target, discarded));
    if (!run.endings().isEmpty()) {
      symptom = Symptom.CRASHES;
    } else if (run.testError().isEmpty() && !run.unready().isEmpty()) {
      symptom = Symptom.A_POD_STAYS_UNREADY;
    } else if (!discarded.isEmpty() && !rule.wasRepaired()) {
      symptom = Symptom.DATA_ON_NO_VOLUME;
    } else if (!leaks) {
      symptom = symptomOfFault(rule.wasRepaired()).orElse(symptom);
    }
    return diagnosis(
        stuck.orElse("the stack") + (leaks ? " leaks connections and" : "") + " does not recover",
        lines,
        symptom);
  }

  private Optional<WalkStep.BreakCall> brokenCall() {
    return steps.stream()
        .filter(WalkStep.BreakCall.class::isInstance)
        .map(WalkStep.BreakCall.class::cast)
        .reduce((earlier, later) -> later);
  }

  /** Some faults say more about the cause than the connections do. */
  private Optional<Symptom> symptomOfFault(boolean wasRepaired) {
    if (steps.stream().anyMatch(WalkStep.JumpClocks.class::isInstance)) {
      return Optional.of(Symptom.BREAKS_WHEN_TIME_PASSES);
    }
    if (steps.stream().anyMatch(WalkStep.Act.class::isInstance)) {
      return Optional.of(Symptom.MISSES_A_CHANGE_OF_ITS_SERVER).filter(any -> wasRepaired);
    }
    return brokenCall()
        .flatMap(step ->
            step.way() == CallFault.KILL_CALLER
                ? Optional.of(Symptom.LEFT_HALF_DONE).filter(any -> !wasRepaired)
                : Optional.of(Symptom.KEEPS_AN_ERROR)
                    .filter(any ->
                        wasRepaired && (step.way().isErrorAnswer() || step.restartsCaller())));
  }

  /** A search makes every service a node, but a single trial or a scenario may name fewer. */
  private Optional<Line> notRestarted() {
    ServicesTarget stack = TargetAbilities.of(target).find(ServicesTarget.class).orElseThrow();
    List<String> others = new ArrayList<>(logs.keySet());
    others.removeAll(stack.jobs());
    stack.services().forEach(each -> others.remove(each.name()));
    stack.suite().flatMap(TestSuite::ownService).ifPresent(others::remove);
    return Optional.of(others)
        .filter(names -> !names.isEmpty())
        .map(names ->
            new Line(
                "restarts",
                "Ordeal restarted only the nodes of this trial, so %s may be stuck; ordeal explore tries a restart of every service"
                    .formatted(String.join(" or ", names))));
  }

  public Diagnosis ofItems(ItemLedger.Count items) {
    int id = items.wrong().get(0);
    boolean isLost = result.outcome() == RecoveryResult.Outcome.LOST;
    List<Line> lines = new ArrayList<>(List.of(new Line("items", items.words())));
    lines.add(
        new Line(
            "item",
            id
                + Optional.ofNullable(items.acceptedNanos().get(id))
                    .map(nanos -> " was accepted " + when(nanos))
                    .orElse(" was submitted once, and it is unknown whether it was accepted")));
    logs.forEach((service, log) ->
        log.stream()
            .filter(each -> each.text().contains(Integer.toString(id)))
            .limit(MOST_LINES_OF_ITEM)
            .forEach(each ->
                ErrorLines.quoted(each.text())
                    .ifPresent(text ->
                        lines.add(
                            new Line(
                                service + " log",
                                "%s (%s)".formatted(text, when(each.nanos())))))));
    lines.addAll(DiscardedFiles.lines(target, discarded));
    return isLost
        ? diagnosis(
            "accepted work is lost",
            lines,
            discarded.isEmpty() ? Symptom.LOST_WORK : Symptom.DATA_ON_NO_VOLUME)
        : diagnosis("work is done twice", lines, Symptom.DOUBLED_WORK);
  }

  /**
   * Describes confirmed writes of flows that are lost or done twice, after a fault that ended then.
   */
  public Diagnosis ofWrites(WriteCount writes, long endedNanos) {
    WriteCount.Request write = writes.write();
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("writes", writes.words()));
    lines.add(
        new Line(
            "example",
            "%s %s, %s".formatted(write.name(), write.answer(), when(write.endedNanos()))));
    lines.add(
        new Line(
            "then",
            "%s %s, %s"
                .formatted(
                    writes.read().name(),
                    writes.read().answer(),
                    when(writes.read().beganNanos()))));
    lines.addAll(NewErrors.lines(logs, faultNanos, writes.read().endedNanos()));
    lines.addAll(DiscardedFiles.lines(target, discarded));
    Diagnosis found =
        writes.isLoss()
            ? diagnosis(
                "the effect of a confirmed %s is lost".formatted(write.name()),
                lines,
                Symptom.LOST_WORK)
            : diagnosis(
                "a confirmed %s takes effect twice".formatted(write.name()),
                lines,
                Symptom.DOUBLED_WORK);
    return found.with(
        new WriteHistory(
            ServiceFault.describe(target, steps),
            millis(endedNanos),
            writes.example().stream()
                .map(user -> user.stream().map(this::timed).toList())
                .toList()));
  }

  private WriteHistory.Request timed(WriteCount.Request request) {
    return new WriteHistory.Request(
        request.name(),
        request.answer(),
        millis(request.beganNanos()),
        millis(request.endedNanos()),
        request.isWrong());
  }

  private long millis(long nanos) {
    return (nanos - faultNanos) / 1_000_000;
  }

  /** Adds the new errors in a caller's log to a failure that is known from its requests. */
  public Diagnosis ofMissedEffect(long nowNanos) {
    Diagnosis seen = call.orElseThrow().loss();
    String caller = call.orElseThrow().step().call().caller();
    List<Line> lines = new ArrayList<>(seen.lines());
    lines.addAll(NewErrors.lines(Map.of(caller, logs.get(caller)), faultNanos, nowNanos));
    return new Diagnosis(seen.title(), seen.group(), lines, seen.symptom());
  }

  /**
   * Describes a stack that has not started after a fault at its first start, by the last error that
   * Ordeal saw.
   */
  public Diagnosis ofFirstStart(
      String service, String fault, String problem, Set<String> healthy, long nowNanos) {
    List<Line> lines = new ArrayList<>(List.of(new Line("fault", fault)));
    lines.add(new Line("then", problem));
    lines.addAll(NewErrors.lines(Map.of(service, logs.get(service)), faultNanos, nowNanos));
    if (healthy.contains(service)) {
      lines.add(
          new Line("health", "the health check of " + service + " said healthy all the same"));
    }
    return brokenCall().isPresent()
        ? diagnosis(service + " does not recover", lines, Symptom.KEEPS_AN_ERROR)
        : diagnosis("the stack does not start", lines, Symptom.FAILS_AFTER_AN_INTERRUPTED_START);
  }

  public Diagnosis ofStops(GracefulStops stops) {
    return diagnosis(
        "there is downtime",
        stops.harms().stream().map(harm -> new Line("stop", harm)).toList(),
        Symptom.DROPPED_REQUESTS);
  }

  private String when(long nanos) {
    return String.format(
        Locale.ROOT,
        "%.1f s %s the fault began",
        Math.abs(nanos - faultNanos) / 1e9,
        nanos <= faultNanos ? "before" : "after");
  }
}
