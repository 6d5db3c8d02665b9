package dev.ordeal.harness.recovery.calls;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.walk.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls that each run of the tests causes, in their order.
 *
 * @param pooled the callers that keep their connections to a dependency for further requests
 * @param remarks say what limits it
 * @param obstacle says why it has no call
 */
public record CallMap(
    List<CallMap.Entry> entries,
    Set<Call.Pair> pooled,
    List<String> remarks,
    Optional<String> obstacle) {
  /**
   * A call.
   *
   * @param position its place among the {@code calls} of its request, from 1
   */
  public record Entry(Call call, int position, int calls, boolean hasReply) {}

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
      each.inRequest().ifPresent(call -> totals.merge(call.request(), 1, Integer::sum));
    }
    Map<Optional<Call.Request>, Integer> positions = new HashMap<>();
    List<Entry> entries = new ArrayList<>();
    for (SeenCall each : second.calls()) {
      each.inRequest().ifPresent(call -> positions.merge(call.request(), 1, Integer::sum));
      Optional<Call> call =
          placed.contains(each.kind()) ? each.inRequest() : Optional.of(each.inRun());
      if (call.filter(earlier::contains).isPresent()) {
        Optional<Call.Request> request = call.get().request();
        int position =
            request.isPresent()
                ? positions.get(request)
                : positions.merge(request, 1, Integer::sum);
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
    return entries.isEmpty()
        ? new CallMap(
            entries,
            pooled,
            List.of(),
            Optional.of(
                second.calls().isEmpty()
                    ? "the tests cause no call from one service to another"
                    : "the tests cause different calls in each run"))
        : new CallMap(entries, pooled, remarks(second), Optional.empty());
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

  public CallMap withRemark(String words) {
    return new CallMap(
        entries, pooled, Stream.concat(remarks.stream(), Stream.of(words)).toList(), obstacle);
  }

  /** Returns such as {@code call 14 of 14}, if a call is known and belongs to a request. */
  public Optional<String> positionOf(Call call) {
    return entries.stream()
        .filter(each -> each.call().equals(call) && call.request().isPresent())
        .findFirst()
        .map(each -> "call %s of %s".formatted(each.position(), each.calls()));
  }
}
