package dev.ordeal.recovery.overlaps;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The requests of the tests that have a flow, in their order.
 *
 * @param remark says which of them can overlap no other, and why
 * @param contested the writes that a second user can send for the same record
 */
public record OverlapMap(
    List<Entry> entries, Optional<String> remark, Set<Call.Request> contested) {
  /** Creates one in which no second user can send a request. */
  public OverlapMap(List<Entry> entries, Optional<String> remark) {
    this(entries, remark, Set.of());
  }

  public OverlapMap withContested(Set<Call.Request> writes) {
    return new OverlapMap(entries, remark, writes);
  }

  /**
   * A request.
   *
   * @param isDeletion whether it does nothing but delete, by its name or by its calls
   * @param calls those that it always causes and that have a reply
   * @param nanos how long it takes until the next request begins
   * @param sequel the requests of its flow, from itself on
   */
  public record Entry(
      Call.Request name,
      boolean isRead,
      boolean isDeletion,
      OwnToken token,
      List<Call> calls,
      long nanos,
      List<Call.Request> sequel) {}

  /**
   * Keeps what two runs that have passed have in common.
   *
   * @param sequels the requests of its flow from each request on, if it has a flow
   * @param runNanos the length of a run
   */
  public static OverlapMap of(
      RecordedRun first,
      RecordedRun second,
      TrafficMode mode,
      Map<Call.Request, List<Call.Request>> sequels,
      long runNanos) {
    List<TestRequest> all = TestRequest.in(second);
    if (all.stream().allMatch(each -> each.last().answer().isEmpty())) {
      return none("the tests send none in plain HTTP to a service");
    } else if (!mode.repeatsRequests()) {
      return none("Ordeal may send no request again");
    }
    Map<Call.Request, List<Call>> earlier = new HashMap<>();
    TestRequest.in(first)
        .forEach(each -> earlier.put(each.name(), first.answeredCalls(each.first())));
    List<String> texts = all.stream().map(OwnToken::text).toList();
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      TestRequest request = all.get(i);
      List<Call> calls = second.answeredCalls(request.first());
      List<Call> writes = CallRole.writes(calls);
      if (sequels.containsKey(request.name())) {
        entries.add(
            new Entry(
                request.name(),
                request.isRead(),
                request.namesDeletion()
                    || (!writes.isEmpty() && writes.stream().allMatch(CallRole::deletes)),
                OwnToken.of(request, texts),
                calls.stream()
                    .filter(earlier.getOrDefault(request.name(), calls)::contains)
                    .map(call -> call.at(Optional.of(request.name()), call.number()))
                    .toList(),
                i + 1 < all.size()
                    ? all.get(i + 1).first().beganNanos() - request.first().beganNanos()
                    : runNanos,
                sequels.get(request.name())));
      }
    }
    long unlearned =
        all.stream().filter(each -> !each.isRead() && !sequels.containsKey(each.name())).count();
    if (unlearned > 0) {
      return new OverlapMap(
          entries,
          Optional.of(
              "Ordeal sends no copy of %s, since %s"
                  .formatted(
                      Phrases.count(unlearned, "request"),
                      mode == TrafficMode.READS
                          ? "it may repeat only reads"
                          : "it has no flow for that")));
    }
    return entries.stream().allMatch(each -> each.calls().isEmpty())
        ? none("none of them always causes a call to another service")
        : new OverlapMap(entries, Optional.empty());
  }

  private static OverlapMap none(String why) {
    return new OverlapMap(List.of(), Optional.of("no requests are overlapped, since " + why));
  }

  public Optional<Entry> find(Call.Request name) {
    return entries.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the requests of a flow from one of them on. */
  public List<Call.Request> from(Call.Request first) {
    return find(first).map(Entry::sequel).orElse(List.of());
  }
}
