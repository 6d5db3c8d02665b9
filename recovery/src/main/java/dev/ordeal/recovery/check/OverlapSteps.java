package dev.ordeal.recovery.check;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.ControlRule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.recovery.overlaps.Harm;
import dev.ordeal.recovery.overlaps.HarmRule;
import dev.ordeal.recovery.overlaps.Order;
import dev.ordeal.recovery.overlaps.OverlapFate;
import dev.ordeal.recovery.overlaps.OverlapFinding;
import dev.ordeal.recovery.overlaps.OverlapMap;
import dev.ordeal.recovery.overlaps.Overlapped;
import dev.ordeal.recovery.overlaps.RunAnswers;
import dev.ordeal.recovery.overlaps.TestRequest;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep.Overlap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Overlaps the requests of one flow on one copy of a stack, and measures what the same requests get
 * one at a time.
 */
final class OverlapSteps {
  private static final long SECOND = 1_000_000_000L;

  /** The runs without a copy that are kept. The values that vary are remembered for good. */
  private static final int KEPT_RUNS = 3;

  /**
   * Where the copy of a request is sent alone: after another request, or else before its original.
   */
  private record Place(
      Call.Request request, Optional<Call.Request> after, boolean isOfAnotherUser) {
    String words() {
      return after.map(name -> "after " + name.words()).orElse("before " + request.words());
    }
  }

  /**
   * How an overlap has ended.
   *
   * @param waiting the request that has waited for the copy
   * @param words what a trial says of it
   */
  record Ended(
      OverlapFate fate,
      Optional<Call.Request> waiting,
      Optional<OverlapFinding> finding,
      String words) {}

  /** Unwinds an overlap after which its flow no longer works. */
  private static final class Spoiled extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final OverlapFate fate;

    Spoiled(OverlapFate fate, String problem) {
      super(problem, null, false, false);
      this.fate = fate;
    }
  }

  private final RunningCopy stack;
  private final RunRecorder recorder;
  private final Baseline baseline;
  private final OverlapMap map;
  private final Users users;
  private final Flow flow;
  private final Map<Place, Order> orders = new HashMap<>();
  private final Set<Order.Field> varying = new HashSet<>();
  private Order plain = new Order("not sent", List.of());
  private List<TestRequest> usual = List.of();
  private int hits;
  private boolean wasCopyQueued;

  OverlapSteps(
      RunningCopy stack,
      RunRecorder recorder,
      Baseline baseline,
      OverlapMap map,
      Users users,
      Flow flow) {
    this.stack = stack;
    this.recorder = recorder;
    this.baseline = baseline;
    this.map = map;
    this.users = users;
    this.flow = flow;
  }

  /** Returns how often the requests of the latest step have overlapped. */
  int hits() {
    return hits;
  }

  private OverlapRun begin(Optional<Call> held) {
    return new OverlapRun(stack, recorder, map, users, flow, held);
  }

  /** Runs the flow without a copy, and learns from that unless it returns a failure. */
  private Optional<String> runPlainly() {
    OverlapRun run = begin(Optional.empty());
    run.finish();
    Optional<String> failure = run.answers(usual).failure();
    if (failure.isEmpty()) {
      usual = usual.isEmpty() ? run.requests() : usual;
      addPlain(run.answers(usual));
    }
    return failure;
  }

  private void addPlain(RunAnswers run) {
    Order all = plain.with(run);
    varying.addAll(all.varying());
    plain =
        new Order(
            all.place(),
            all.runs().subList(Math.max(0, all.runs().size() - KEPT_RUNS), all.runs().size()));
  }

  /**
   * Takes a step.
   *
   * @param tries how many runs may miss its call
   */
  Ended take(Overlap asked, int tries) {
    hits = 0;
    wasCopyQueued = false;
    Overlap step = withKnownCall(asked);
    for (int left = ControlRule.LASTING; plain.runs().size() < KEPT_RUNS; left--) {
      if (runPlainly().isPresent() && left <= 1) {
        return without(
            OverlapFate.NOT_MET,
            "The flow of %s does not work on this copy.".formatted(step.request().words()));
      }
    }
    try {
      Optional<Overlapped> first = Optional.empty();
      boolean isKnown =
          map.from(step.request()).contains(step.until())
              && !map.find(step.request()).orElseThrow().calls().isEmpty();
      for (int left = isKnown ? tries : 0; left > 0 && first.isEmpty(); left--) {
        first = overlap(step);
      }
      if (wasCopyQueued) {
        return without(
            OverlapFate.QUEUED,
            "The service did not begin with the copy while another connection was open.");
      }
      return first.map(this::judge).orElseGet(() -> notMet(map));
    } catch (Spoiled e) {
      return without(
          e.fate,
          "The requests of the tests no longer work since a copy of %s was sent: %s."
              .formatted(step.request().words(), e.getMessage()));
    }
  }

  /** A stored scenario may know a prepared statement only by its place among the calls. */
  private Overlap withKnownCall(Overlap step) {
    List<Call> calls = map.find(step.request()).orElseThrow().calls();
    return calls.stream()
        .filter(
            call -> !calls.contains(step.call()) && CallNames.mayHideStatement(step.call().name()))
        .filter(call -> call.pair().equals(step.call().pair()))
        .skip(step.call().number() - 1L)
        .findFirst()
        .map(call -> new Overlap(call, step.until(), step.isLate(), step.isOfAnotherUser()))
        .orElse(step);
  }

  static Ended notMet(OverlapMap map) {
    return without(
        OverlapFate.NOT_MET,
        map.remark()
                .map(Phrases::capitalized)
                .orElse("The call did not come, or its request did not wait for it")
            + ".");
  }

  static Ended without(OverlapFate fate, String words) {
    return new Ended(fate, Optional.empty(), Optional.empty(), words);
  }

  /**
   * Most overlaps fit the first order that is tried, so an order is only measured when it is
   * needed.
   */
  private Ended judge(Overlapped first) {
    Overlap step = first.step();
    List<Place> places = places(step);
    Stream<Place> likeliestFirst =
        Stream.concat(Stream.of(places.get(places.size() - 1)), places.stream());
    Ended sound =
        new Ended(
            OverlapFate.SOUND,
            first.waiting(),
            Optional.empty(),
            "An order of the overlapping requests explains their answers.");
    if (rule(first, varying).isAsWithoutCopy()
        && (step.isOfAnotherUser() || !hasOneTimeToken(step.request(), first.answers()))) {
      return sound;
    }
    if (!step.isLate()
        && !step.isOfAnotherUser()
        && hasOneTimeToken(step.request(), order(places.get(1)).runs().get(0))) {
      return without(
          OverlapFate.ONE_TIME_TOKEN,
          step.request().words() + " has a token that is valid only once.");
    }
    if (likeliestFirst
        .map(this::order)
        .anyMatch(order -> rule(first, varying).against(order).isEmpty())) {
      return sound;
    }
    Optional<Overlapped> second = overlap(step).or(() -> overlap(step));
    // These runs are as slow as the overlap, so a time-out or an expiry is not taken for a race.
    List<Order> tried = new ArrayList<>();
    Set<Order.Field> ignored = new HashSet<>(varying);
    for (Place place : places) {
      long pauseNanos = Math.max(first.heldNanos(), second.map(Overlapped::heldNanos).orElse(0L));
      Order order = order(place).with(alone(place, Optional.of(step.call()), pauseNanos));
      ignored.addAll(order.varying());
      tried.add(order);
    }
    ignored.addAll(varying);
    Optional<Harm> harm = rule(first, ignored).judge(tried);
    Optional<OverlapFinding> finding =
        second.flatMap(again ->
            rule(again, ignored)
                .judge(tried)
                .filter(same -> harm.filter(same::isLike).isPresent())
                .map(same -> new OverlapFinding(again, same, tried)));
    if (harm.isEmpty()) {
      return sound;
    }
    return finding.isPresent()
        ? new Ended(
            OverlapFate.HARMFUL,
            first.waiting(),
            finding,
            "No order of the overlapping requests explains their answers.")
        : without(
            OverlapFate.SEEN_ONCE,
            "No order explained the answers in one run, but that did not happen again.");
  }

  private HarmRule rule(Overlapped seen, Set<Order.Field> ignored) {
    return new HarmRule(seen, map, plain, ignored);
  }

  private List<Place> places(Overlap step) {
    List<Optional<Call.Request>> all =
        Stream.concat(
                Stream.of(Optional.<Call.Request>empty()),
                map.from(step.request()).stream().map(Optional::of))
            .toList();
    return all
        .subList(
            all.indexOf(Optional.of(step.from())) - 1, all.indexOf(Optional.of(step.until())) + 1)
        .stream()
        .map(after -> new Place(step.request(), after, step.isOfAnotherUser()))
        .toList();
  }

  private boolean hasOneTimeToken(Call.Request name, RunAnswers run) {
    return run.refusalOfOneTwin(name)
        .filter(map.find(name).orElseThrow().token()::explains)
        .isPresent();
  }

  private Order order(Place place) {
    if (!orders.containsKey(place)) {
      orders.put(place, new Order(place.words(), List.of(alone(place, Optional.empty(), 0))));
    }
    return orders.get(place);
  }

  private RunAnswers alone(Place place, Optional<Call> held, long pauseNanos) {
    OverlapRun run = begin(held);
    if (!place.isOfAnotherUser() || run.addRival(place.request())) {
      run.alone(place.request(), place.after(), pauseNanos);
    }
    run.finish();
    RunAnswers answers = run.answers(usual);
    awaitPass(answers, OverlapFate.LEFT_DATA);
    return answers;
  }

  private Optional<Overlapped> overlap(Overlap step) {
    OverlapRun run = begin(Optional.of(step.call()));
    Optional<Overlapped> seen =
        run.overlap(step) ? Optional.of(run.seen(step, usual)) : Optional.empty();
    wasCopyQueued = run.isCopyQueued();
    hits += seen.isPresent() ? 1 : 0;
    RunAnswers answers = run.answers(usual);
    awaitPass(answers, answers.hasServerError() ? OverlapFate.STUCK : OverlapFate.LEFT_DATA);
    return seen;
  }

  /** A run that has failed may have left data behind, or a service that is starting again. */
  private void awaitPass(RunAnswers before, OverlapFate otherwise) {
    long untilNanos = stack.now() + (before.hasServerError() ? baseline.suspicionNanos() : 0);
    for (int failed = 0; before.failure().isPresent() || before.hasServerError(); failed++) {
      Optional<String> failure = runPlainly();
      if (failure.isEmpty()) {
        return;
      } else if (failed >= ControlRule.LASTING && stack.now() >= untilNanos) {
        throw new Spoiled(otherwise, failure.get());
      }
      stack.sleepUntil(stack.now() + SECOND);
    }
  }
}
