package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.overlaps.Fields;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** Tries learned steps on a stack without a fault, and keeps those that get their usual answers. */
public final class FlowTrials {
  private static final long SECOND = 1_000_000_000L;

  /** After this long, no further name is tried, and no further flow shares its beginning. */
  private static final long BUDGET_NANOS = 60 * SECOND;

  /** After this long, no further write is tried for reading it back. */
  private static final long READ_BACK_NANOS = 15 * SECOND;

  /** A suite of up to this many requests is one flow, which then lacks nothing. */
  private static final int SHORT_SUITE = 20;

  private static final int MOST_NAMES = 6;

  /** A user that is this slow sees what a background job does after a write. */
  private static final long SLOW_USER_NANOS = SECOND / 10;

  /**
   * What some users have got from a flow.
   *
   * @param flow it expects only what all of them have got
   * @param failed describes each step that has failed, by its number
   */
  private record Outcome(Flow flow, NavigableMap<Integer, String> failed) {}

  private final Learner learner;
  private final Users users;
  private final Client client;
  private final long untilNanos;
  private final Set<String> fixedNames = new HashSet<>();
  private final Map<Integer, String> leftOut = new TreeMap<>();
  private final Set<Integer> clashing = new HashSet<>();
  private Script script;

  /** Prepares the trials. They begin with {@link #all} or {@link #reads}. */
  public FlowTrials(Learner learner, Users users, Client client) {
    this.learner = learner;
    this.users = users;
    this.client = client;
    untilNanos = client.now() + BUDGET_NANOS;
    script = new Script(learner.steps(fixedNames));
  }

  /** Returns only the reads that keep their answers with the recorded values. */
  public Flows reads() {
    script.steps().forEach(step -> leftOut.put(step.number(), "Ordeal may send only reads"));
    return flows(new TreeMap<>(), recordedReads(), List.of());
  }

  /**
   * Returns all flows that work. The whole run comes first, since only its end may delete a fixed
   * name that the tests need to be free.
   */
  public Flows all() {
    List<Flow> reads = recordedReads();
    leftOut.putAll(script.harmful());
    Flow whole = besideOthers(working());
    clashing.addAll(script.switches());
    NavigableMap<Integer, Flow> byStep = new TreeMap<>();
    whole.steps().forEach(step -> byStep.put(step.number(), whole));
    if (whole.steps().size() > SHORT_SUITE) {
      for (List<Integer> story : script.stories()) {
        List<Integer> kept = story.stream().filter(byStep::containsKey).toList();
        proven(script.flowOf(kept, whole))
            .ifPresent(flow -> kept.forEach(number -> byStep.put(number, flow)));
      }
    }
    return flows(byStep, reads, readBacks(byStep));
  }

  /**
   * Measures one write of each name for each list of reads: one that waits, or else the shortest.
   */
  private List<ReadBack> readBacks(NavigableMap<Integer, Flow> byStep) {
    Set<List<String>> kinds = new HashSet<>();
    long endNanos = client.now() + READ_BACK_NANOS;
    List<ReadBack> candidates =
        byStep.entrySet().stream()
            .filter(each -> !script.steps().get(each.getKey()).isRead())
            .flatMap(each ->
                ReadBack.candidate(
                    each.getValue()
                        .without(step ->
                            (step.isRefused() && !step.isRead())
                                || clashing.contains(step.number())),
                    each.getKey())
                    .stream())
            .sorted(
                Comparator.comparing((ReadBack each) -> !each.isAwaited())
                    .thenComparingInt(each -> each.flow().steps().size()))
            .toList();
    List<ReadBack> kept = new ArrayList<>();
    for (ReadBack each : candidates) {
      List<String> kind =
          Stream.concat(Stream.of(each.write()), each.reads().stream())
              .map(step -> step.name().name())
              .distinct()
              .toList();
      if (client.now() < endNanos && kinds.add(kind)) {
        each.measured(users, client).ifPresent(kept::add);
      }
    }
    return List.copyOf(kept);
  }

  private Flows flows(
      NavigableMap<Integer, Flow> byStep, List<Flow> reads, List<ReadBack> readBacks) {
    Map<Call.Request, String> reasons = new LinkedHashMap<>(learner.leftOut());
    for (Step step : script.steps()) {
      if (!byStep.containsKey(step.number())) {
        reasons.put(
            step.name(),
            leftOut.getOrDefault(
                step.number(), "it needs a value of a request that is not learned"));
      }
    }
    return new Flows(byStep, Set.copyOf(clashing), reads, readBacks, reasons);
  }

  /**
   * Tries the first read of each name, before a write can bring back what the tests have deleted.
   */
  private List<Flow> recordedReads() {
    Set<String> names = new HashSet<>();
    List<Flow> kept = new ArrayList<>();
    for (Step step : script.steps()) {
      if (step.recorded().first().isRead() && !step.isRefused() && names.add(step.name().name())) {
        Flow read = new Flow(List.of(step.asRecorded()), Set.of());
        Outcome outcome = attempt(read, List.of(users.beginAnew(read)), 0);
        Optional.of(outcome.flow()).filter(any -> outcome.failed().isEmpty()).ifPresent(kept::add);
      }
    }
    return kept;
  }

  private Flow whole(Script of) {
    return new Flow(of.steps(), Set.of()).without(step -> leftOut.containsKey(step.number()));
  }

  /** Returns the whole run without the steps that fail for one user. */
  private Flow working() {
    Flow whole = whole(script);
    while (true) {
      Outcome outcome = alone(whole, whole.steps().size() > SHORT_SUITE ? 0 : SLOW_USER_NANOS);
      if (outcome.failed().isEmpty()) {
        return outcome.flow();
      }
      leftOut.putAll(outcome.failed());
      whole = outcome.flow().without(step -> leftOut.containsKey(step.number()));
    }
  }

  /** Makes the names unique over which two users clash, and notes the steps that still clash. */
  private Flow besideOthers(Flow working) {
    Outcome outcome = together(working);
    while (!clashing.containsAll(outcome.failed().keySet())) {
      int step =
          outcome.failed().keySet().stream()
              .filter(each -> !clashing.contains(each))
              .findFirst()
              .orElseThrow();
      Optional<Outcome> better = renamed(step);
      if (better.isEmpty()) {
        clashing.add(step);
      }
      outcome = better.orElse(outcome);
    }
    return outcome.flow();
  }

  /** A read clashes if it shows what the other user has written to a fixed key. */
  private Optional<Outcome> renamed(int step) {
    for (Set<String> names : namesIn(script.steps().get(step))) {
      Set<String> all = new HashSet<>(fixedNames);
      if (client.now() >= untilNanos || !all.addAll(names)) {
        continue;
      }
      Script next = new Script(learner.steps(all));
      Optional<Outcome> outcome =
          Optional.of(alone(whole(next), 0))
              .filter(first -> first.failed().isEmpty())
              .map(first -> together(first.flow()))
              .filter(both -> clashing.containsAll(both.failed().headMap(step + 1).keySet()));
      if (outcome.isPresent()) {
        fixedNames.addAll(names);
        script = next;
        return outcome;
      }
    }
    return Optional.empty();
  }

  /** Returns each name in a request alone, and then all together, as a user's name and address. */
  private static List<Set<String>> namesIn(Step step) {
    Exchange request = step.recorded().first();
    List<String> names =
        Fields.ofRequest(request.body()).entrySet().stream()
            .filter(field -> !field.getKey().toLowerCase(Locale.ROOT).contains("passw"))
            .sorted(
                Comparator.comparing(field ->
                    !field.getKey().matches("(?i).*(?:name|mail|title|slug|key|code|sku).*")))
            .flatMap(field -> field.getValue().stream())
            .flatMap(text ->
                Vocabulary.VALUE
                    .matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .reduce((one, last) -> last)
                    .stream())
            .filter(word -> word.matches("(?!true$|false$).*\\p{Alpha}.*"))
            .filter(word -> step.uses().map(Variable::recorded).noneMatch(word::contains))
            .distinct()
            .limit(MOST_NAMES)
            .toList();
    return Stream.of(
            names.stream().map(Set::of),
            Stream.of(
                Set.copyOf(names.subList(0, Math.min(2, names.size()))),
                Set.copyOf(names),
                Set.of(request.lastSegment())))
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  /** Returns a flow if it works by itself, with a shared beginning if it works with one. */
  private Optional<Flow> proven(Flow flow) {
    if (flow.steps().stream().anyMatch(step -> clashing.contains(step.number()))) {
      return Optional.empty();
    }
    Outcome first = alone(flow, SLOW_USER_NANOS);
    if (!first.failed().isEmpty() || flow.beginning().isEmpty()) {
      return Optional.of(first.flow()).filter(any -> first.failed().isEmpty());
    }
    Optional<Outcome> shared =
        client.now() < untilNanos ? Optional.of(together(first.flow())) : Optional.empty();
    if (shared.filter(both -> both.failed().isEmpty()).isPresent()) {
      return shared.map(Outcome::flow);
    }
    users.forget(flow);
    return Optional.of(first.flow().unshared());
  }

  private Outcome alone(Flow flow, long pauseNanos) {
    return attempt(flow, List.of(users.begin(flow).waitingAtEachRead()), pauseNanos);
  }

  private Outcome together(Flow flow) {
    return attempt(
        flow,
        List.of(users.begin(flow).waitingAtEachRead(), users.begin(flow).waitingAtEachRead()),
        0);
  }

  /**
   * Has users take their steps in turn. A user goes on after a failure, in order to reach the
   * deletions at the end of the flow.
   *
   * @param pauseNanos the time between a write and a read
   */
  private Outcome attempt(Flow flow, List<FlowRun> runs, long pauseNanos) {
    NavigableMap<Integer, String> failed = new TreeMap<>();
    List<Step> steps = new ArrayList<>();
    for (Step step : flow.steps()) {
      if (step.isRead() && !steps.isEmpty() && !steps.getLast().isRead()) {
        client.pause(pauseNanos);
      }
      Expectation expected = step.expected();
      for (FlowRun run : runs) {
        if (run.next().equals(Optional.of(step))) {
          FlowRun.Taken taken = run.take(client);
          Optional<String> failure = failureOf(taken, run);
          failure.ifPresent(why -> failed.put(step.number(), why));
          if (failure.isEmpty()) {
            boolean hasWaited =
                taken.fit() == Fit.USUAL && !taken.request().first().equals(taken.request().last());
            expected = expected.narrowed(taken.answer().orElseThrow(), run.values(), hasWaited);
          }
        }
      }
      steps.add(step.expecting(expected));
    }
    return new Outcome(flow.with(steps), failed);
  }

  /** An answer must show the written values, unless it is a list that other records have filled. */
  private static Optional<String> failureOf(FlowRun.Taken taken, FlowRun run) {
    Expectation expected = taken.step().expected();
    if (taken.answer().isEmpty()) {
      return Optional.of("it gets no answer when Ordeal sends it");
    }
    Answer answer = taken.answer().get();
    if (answer.status() != expected.recorded().status()) {
      return Optional.of(
          "it gets %s in place of %s when Ordeal sends it"
              .formatted(answer.status(), expected.recorded().status()));
    }
    boolean showsWrites =
        !answer.isRead()
            || expected.showsEchoes(answer, run.values())
            || answer.isListLike(expected.recorded());
    return Optional.of("it gets another answer when Ordeal sends it")
        .filter(any -> taken.fit() == Fit.UNLIKE || !run.hasValuesOf(taken.step()) || !showsWrites);
  }
}
