package dev.ordeal.recovery.calls;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The calls that each run of the tests causes, in their order.
 *
 * @param pooled the callers that keep their connections to a dependency for further requests
 * @param callers the services that work on the requests, or make any of the calls
 * @param remarks say what limits it
 * @param obstacle says why it has no call
 */
public record CallMap(
    List<CallMap.Entry> entries,
    Set<Call.Pair> pooled,
    List<String> callers,
    List<String> remarks,
    Optional<String> obstacle) {
  /**
   * A call.
   *
   * @param position its place among the {@code calls} of its request, from 1. A worker's calls come
   *     after those
   */
  public record Entry(Call call, int position, int calls, boolean hasReply) {}

  /** Each of these calls costs a start of the whole stack. */
  private static final int MOST_OF_FIRST_USE = 3;

  private static final String NO_CALLS = "the tests cause no call from one service to another";

  /** Returns whether the stack may make calls although this map has none. */
  public boolean hidesCalls() {
    return obstacle.filter(why -> !why.equals(NO_CALLS)).isPresent();
  }

  /** Keeps what two runs have in common. */
  public static CallMap of(RecordedRun first, RecordedRun second) {
    Set<Call> earlier =
        first.calls().stream()
            .flatMap(each -> Stream.concat(Stream.of(each.inRun()), each.inRequest().stream()))
            .collect(Collectors.toSet());
    // A call that comes in a different request each time is known by its place in the whole run.
    Set<Call> placed = new HashSet<>();
    Map<Optional<Call.Request>, Integer> totals = new HashMap<>();
    for (SeenCall each : second.calls()) {
      each.inRequest().filter(earlier::contains).ifPresent(call -> placed.add(each.kind()));
      each.exchange()
          .flatMap(any -> each.inRequest())
          .ifPresent(call -> totals.merge(call.request(), 1, Integer::sum));
    }
    Map<Optional<Call.Request>, Integer> positions = new HashMap<>();
    Map<Optional<Call.Request>, Integer> afterRequest = new HashMap<>(totals);
    List<Entry> entries = new ArrayList<>();
    for (SeenCall each : second.calls()) {
      each.exchange()
          .flatMap(any -> each.inRequest())
          .ifPresent(call -> positions.merge(call.request(), 1, Integer::sum));
      Optional<Call> call =
          placed.contains(each.kind()) ? each.inRequest() : Optional.of(each.inRun());
      if (call.filter(earlier::contains).isPresent()) {
        Optional<Call.Request> request = call.get().request();
        int position =
            request.isPresent() && each.exchange().isPresent()
                ? positions.get(request)
                : afterRequest.merge(request, 1, Integer::sum);
        entries.add(
            new Entry(
                call.get(), position, totals.getOrDefault(request, position), each.isAnswered()));
      }
    }
    Set<Call.Pair> pooled =
        entries.stream()
            .map(each -> each.call().pair())
            .distinct()
            .filter(second::reusesConnections)
            .collect(Collectors.toSet());
    List<String> callers =
        Stream.concat(
                second.requests().stream().map(Exchange::service),
                entries.stream().map(each -> each.call().caller()))
            .distinct()
            .toList();
    for (Call push : pushes(first, second)) {
      int position = afterRequest.merge(push.request(), 1, Integer::sum);
      entries.add(new Entry(push, position, position, /* hasReply= */ true));
    }
    return entries.isEmpty()
        ? new CallMap(
            entries,
            pooled,
            callers,
            List.of(),
            Optional.of(
                second.calls().isEmpty()
                    ? NO_CALLS
                    : "the tests cause different calls in each run"))
        : new CallMap(entries, pooled, callers, remarks(second), Optional.empty());
  }

  /**
   * Keeps one push for each pair of services and kind of write, at best with a read just after it.
   */
  private static Collection<Call> pushes(RecordedRun first, RecordedRun second) {
    List<Exchange> requests = second.requests();
    Set<Call.Request> beforeRead =
        IntStream.range(1, requests.size())
            .filter(i -> requests.get(i).isRead())
            .mapToObj(i -> requests.get(i - 1).request())
            .collect(Collectors.toSet());
    Map<Call, Call> chosen = new LinkedHashMap<>();
    second.pushes().stream()
        .filter(Set.copyOf(first.pushes())::contains)
        .sorted(Comparator.comparing(push -> !beforeRead.contains(push.request().orElseThrow())))
        .forEach(push ->
            chosen.putIfAbsent(
                push.at(push.request().map(each -> new Call.Request(each.name(), 1)), 1), push));
    return chosen.values();
  }

  private static List<String> remarks(RecordedRun run) {
    List<String> remarks = new ArrayList<>();
    if (run.isFull()) {
      remarks.add(
          "Ordeal looks only at the first %s of a run; to break the later calls, run fewer tests at a time"
              .formatted(Phrases.count(RecordedRun.MOST, "call")));
    }
    if (run.requests().stream().allMatch(each -> each.answer().isEmpty())) {
      remarks.add(
          "Ordeal sees no request of the tests in plain HTTP, so it cannot tell a silently lost write from a write that was answered with an error");
    }
    return remarks;
  }

  /**
   * Returns the first call of each kind that a service has made since its start, and that no steady
   * run has. Of calls without a name, that is only the first to a dependency that is not called
   * otherwise.
   */
  public static List<Entry> madeOnce(String service, RecordedRun start, List<RecordedRun> steady) {
    Set<Call> usual =
        steady.stream()
            .flatMap(run -> run.calls().stream())
            .map(SeenCall::kind)
            .collect(Collectors.toSet());
    Set<Call.Pair> pairs = usual.stream().map(Call::pair).collect(Collectors.toSet());
    List<Entry> entries = new ArrayList<>();
    // A call in a request is the likelier to fill a cache.
    for (SeenCall each :
        start.calls().stream()
            .sorted(Comparator.comparing(call -> call.exchange().isEmpty()))
            .toList()) {
      Call call = each.inRun();
      if (call.equals(each.kind())
          && call.caller().equals(service)
          && each.isAnswered()
          && !usual.contains(call)
          && (!call.name().isEmpty() || !pairs.contains(call.pair()))) {
        entries.add(
            new Entry(
                call.with(Call.When.AFTER_START), entries.size() + 1, entries.size() + 1, true));
      }
    }
    return entries;
  }

  /** Returns it with the calls that only the first of some runs on a fresh stack has caused. */
  public CallMap withFirstUse(List<RecordedRun> runs) {
    Stream<Entry> once =
        callers.stream()
            .flatMap(
                caller -> madeOnce(caller, runs.getFirst(), runs.subList(1, runs.size())).stream())
            .filter(each -> CallNames.mayFetchFromService(each.call().name()))
            .limit(MOST_OF_FIRST_USE)
            .map(each ->
                new Entry(
                    each.call().with(Call.When.AT_FIRST_USE), each.position(), each.calls(), true));
    return new CallMap(
        Stream.concat(entries.stream(), once).toList(), pooled, callers, remarks, obstacle);
  }

  /** Returns whether a call is the one with which a worker fetches its job. */
  public boolean beginsJob(Call call) {
    return call.when() == Call.When.AFTER_REQUEST
        && entries.stream()
            .map(Entry::call)
            .filter(each ->
                each.caller().equals(call.caller()) && each.request().equals(call.request()))
            .limit(1)
            .anyMatch(first -> first.kind().equals(call.kind()));
  }

  /** Returns how many calls like this one its request or its job makes in each run. */
  public long count(Call call) {
    return entries.stream()
        .map(Entry::call)
        .filter(each -> each.at(each.request(), call.number()).with(each.when()).equals(call))
        .count();
  }

  public CallMap withRemark(String words) {
    return new CallMap(
        entries,
        pooled,
        callers,
        Stream.concat(remarks.stream(), Stream.of(words)).toList(),
        obstacle);
  }

  /** Returns such as {@code call 14 of 14}, if a call is known and belongs to a request. */
  public Optional<String> positionOf(Call call) {
    return entries.stream()
        .filter(each ->
            each.call().equals(call)
                && call.request().isPresent()
                && call.when() == Call.When.IN_RUN)
        .findFirst()
        .map(each -> "call %s of %s".formatted(each.position(), each.calls()));
  }
}
