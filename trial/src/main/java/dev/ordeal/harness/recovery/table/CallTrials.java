package dev.ordeal.harness.recovery.table;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.recovery.BrokenCall;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.calls.CallMap;
import dev.ordeal.harness.recovery.calls.CallOrder;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.harness.walk.WalkStep.BreakCall;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.CallRow.Attempt;
import dev.ordeal.report.search.CallRow.State;
import dev.ordeal.report.search.Diagnosis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls that a search breaks, and what follows from each. One copy takes a first look at call
 * after call, and a fresh one repeats what fails there. It knows nothing of copies.
 */
public final class CallTrials {
  /** Each unclear call costs a copy, and tests that stumble once will do so again. */
  private static final int MOST_UNCLEAR = 3;

  /** Docker waits longer and longer before it starts a service that keeps crashing. */
  private static final int CRASHES_IN_A_ROW = 3;

  private final UnaryOperator<List<BreakCall>> share;
  private final TablePlanner.Listener listener;
  private final List<BreakCall> waiting = new ArrayList<>();
  private final Map<BreakCall, Attempt> attempts = new LinkedHashMap<>();
  private final Map<String, CallSuspect> suspects = new LinkedHashMap<>();
  private final Map<Call.Pair, Integer> crashes = new HashMap<>();
  private final Map<Call.Pair, String> stuck = new HashMap<>();
  private final List<String> notes = new ArrayList<>();
  private List<CallMap.Entry> entries = List.of();
  private Optional<String> obstacle = Optional.empty();
  private boolean needsLearning;
  private boolean takesMore = true;
  private int running;
  private int unclear;

  /**
   * Plans the calls of a search.
   *
   * @param share picks the faults that it tries; empty if it breaks no calls
   */
  CallTrials(Optional<UnaryOperator<List<BreakCall>>> share, TablePlanner.Listener listener) {
    this.share = share.orElse(all -> List.of());
    this.listener = listener;
    needsLearning = share.isPresent();
  }

  void learned(CallMap map) {
    entries = map.entries();
    map.remarks().forEach(this::note);
    obstacle = map.obstacle();
    obstacle.ifPresent(why -> note("no call is broken, since " + why));
    waiting.addAll(share.apply(CallOrder.of(map)));
    waiting.forEach(step -> attempts.put(step, new Attempt(step.way(), State.LEFT_OUT, "")));
    if (!waiting.isEmpty()) {
      listener.say(
          "the tests cause %s between services, which Ordeal can break in %s"
              .formatted(
                  Phrases.count(entries.size(), "call"), Phrases.count(waiting.size(), "way")));
    }
  }

  /** Says why no call could be broken, although that was planned. */
  public Optional<String> obstacle() {
    return obstacle;
  }

  private void note(String words) {
    notes.add(words);
    listener.say("note: " + words);
  }

  /** Begins no further fault, except for held replies if those are to stay. */
  void takeNoMore(boolean keepsHolds) {
    needsLearning = false;
    takesMore = false;
    waiting.removeIf(step -> !keepsHolds || step.way() != CallFault.HOLD_REPLY);
  }

  private Stream<BreakCall> open() {
    return waiting.stream()
        .filter(
            step -> suspects.values().stream().noneMatch(each -> each.blocks(step.call().pair())));
  }

  /** Returns the next job of the copy that takes first looks. */
  Optional<Job> nextLook() {
    if (needsLearning) {
      return Optional.of(new Job.LearnCalls());
    }
    return open()
        .min(
            Comparator.comparing(
                step -> crashes.getOrDefault(step.call().pair(), 0) >= CRASHES_IN_A_ROW))
        .map(CallTrials::look);
  }

  /** Returns a job that mostly waits, and so can run beside that copy. */
  Optional<Job> nextHold() {
    return open()
        .filter(step -> step.way() == CallFault.HOLD_REPLY)
        .findFirst()
        .map(CallTrials::look);
  }

  private static Job look(BreakCall step) {
    return new Job.OfCall(step, Patience.FIRST_LOOK);
  }

  /** Returns the jobs that need a fresh copy. */
  List<Job> confirmations() {
    return suspects.values().stream()
        .flatMap(each -> each.next().stream())
        .<Job>map(step -> new Job.OfCall(step, Patience.FULL))
        .toList();
  }

  boolean isDone() {
    return running == 0 && nextLook().isEmpty() && confirmations().isEmpty();
  }

  /** Returns how many faults wait for their first look. */
  long left() {
    return open().count();
  }

  /** Estimates how long a job takes. A repeat is expected to show the same as its first look. */
  Duration lengthOf(Job.OfCall job, Duration limit, Baseline baseline) {
    if (job.patience() != Patience.FULL) {
      return job.step().way() == CallFault.HOLD_REPLY ? BrokenCall.HOLD : Duration.ZERO;
    }
    return switch (suspectOf(job.step()).orElseThrow().outcome()) {
      case BROKEN -> Patience.FULL.of(limit, baseline).plus(baseline.watchLength().multipliedBy(3));
      case LOST -> limit.plus(baseline.watchLength());
      default -> baseline.watchLength();
    };
  }

  /** Hears that a restart of this service has repaired the stack after a broken call. */
  void foundStuck(Job.OfCall job, String service) {
    stuck.putIfAbsent(job.step().call().pair(), service);
  }

  Optional<String> knownStuck(Job.OfCall job) {
    return Optional.ofNullable(stuck.get(job.step().call().pair()));
  }

  boolean hasBrokenAny() {
    return !suspects.isEmpty() || attempts.values().stream().anyMatch(Attempt::wasBroken);
  }

  void begin(Job.OfCalls job) {
    running++;
    needsLearning = false;
    if (job instanceof Job.OfCall trial && trial.patience() == Patience.FULL) {
      suspectOf(trial.step()).orElseThrow().begin();
      listener.say("repeating it on a fresh stack: " + suspectOf(trial.step()).get().title());
    } else if (job instanceof Job.OfCall trial) {
      waiting.remove(trial.step());
    }
  }

  private Optional<CallSuspect> suspectOf(BreakCall step) {
    return suspects.values().stream().filter(each -> each.steps().contains(step)).findFirst();
  }

  void learn(Report report) {
    running--;
    RecoveryResult result = report.result();
    if (!(report.job() instanceof Job.OfCall trial)) {
      if (!report.isPass()) {
        note("no call is broken. " + result.words());
        obstacle = Optional.of(result.words().replaceFirst("\\.$", ""));
      }
      return;
    }
    if (report.isPass() && result.details().brokenCalls() > 0) {
      listener.passed(trial, result);
    }
    if (trial.patience() == Patience.FULL) {
      afterRepeat(suspectOf(trial.step()).orElseThrow(), report);
    } else if (CallSuspect.findingOf(result).isPresent() && result.details().brokenCalls() > 0) {
      suspect(trial.step(), result);
    } else {
      afterLook(trial.step(), result);
    }
  }

  private void afterRepeat(CallSuspect suspect, Report report) {
    RecoveryResult result = report.result();
    if (result.outcome().isFailure()) {
      listener.failed(report);
    }
    if (suspect.learn(result)) {
      listener.say("confirmed: " + suspect.title());
    } else {
      listener.say(
          "not confirmed: %s. On a fresh stack: %s"
              .formatted(
                  suspect.title(),
                  report.isPass() && result.details().brokenCalls() == 0
                      ? "The call was not made."
                      : result.words()));
    }
  }

  private void suspect(BreakCall step, RecoveryResult result) {
    Diagnosis seen = CallSuspect.findingOf(result).orElseThrow();
    if (!suspects.containsKey(seen.group()) && result.outcome().isFailure()) {
      listener.say("suspected: " + seen.title() + "\n" + seen.text().indent(2).stripTrailing());
    }
    suspects.computeIfAbsent(seen.group(), any -> new CallSuspect(result)).steps().add(step);
    if (seen.symptom() == Diagnosis.Symptom.CRASHES) {
      crashes.merge(step.call().pair(), 1, Integer::sum);
    }
  }

  private void afterLook(BreakCall step, RecoveryResult result) {
    int hits = result.details().brokenCalls();
    if (!result.outcome().isPass()) {
      String why = "%s. %s".formatted(step.call().words(), result.words());
      attempts.put(step, new Attempt(step.way(), State.UNCLEAR, why));
      if (++unclear == MOST_UNCLEAR) {
        takeNoMore(/* keepsHolds= */ false);
        note("no further call is broken, since the result was unclear for " + unclear + " calls");
      }
      return;
    }
    State passed = result.passedInFault() ? State.HANDLED : State.RECOVERED;
    attempts.put(step, new Attempt(step.way(), hits == 0 ? State.NOT_MET : passed, ""));
    if (hits == 1 && step.resends() > 0 && takesMore) {
      waiting.add(CallOrder.inRuns(step));
    }
  }

  /** Returns what limits the result. */
  public List<String> notes() {
    return Stream.concat(
            notes.stream(),
            suspects.values().stream()
                .filter(CallSuspect::isDoubtfulWarning)
                .map(each -> "a fresh stack has not shown this warning again: " + each.title()))
        .toList();
  }

  /** Returns each call with what breaking it has done so far. */
  public List<CallRow> rows() {
    Map<BreakCall, Attempt> all = new LinkedHashMap<>(attempts);
    for (CallSuspect suspect : suspects.values()) {
      suspect
          .steps()
          .forEach(
              step -> all.put(step, new Attempt(step.way(), suspect.state(), suspect.title())));
    }
    Map<Call, List<Attempt>> byCall =
        all.entrySet().stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.getKey().call(),
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    return entries.stream()
        .map(entry -> row(entry).with(byCall.getOrDefault(entry.call(), List.of())))
        .toList();
  }

  private static CallRow row(CallMap.Entry entry) {
    Call call = entry.call();
    return new CallRow(
        call.request().map(Call.Request::words).orElse(""),
        entry.position(),
        call.caller(),
        call.dependency(),
        call.name(),
        List.of());
  }
}
