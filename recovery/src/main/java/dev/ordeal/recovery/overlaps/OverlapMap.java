package dev.ordeal.recovery.overlaps;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that each run of the tests sends, in their order.
 *
 * @param remark says which of them can overlap no other, and why
 */
public record OverlapMap(List<Entry> entries, Optional<String> remark) {
  /**
   * A request.
   *
   * @param isDeletion whether it does nothing but delete, by its name or by its calls
   * @param calls those that it always causes and that have a reply; none if it may get no copy
   * @param nanos how long it takes until the next request begins
   */
  public record Entry(
      Call.Request name,
      boolean isRead,
      boolean isDeletion,
      OwnToken token,
      List<Call> calls,
      long nanos) {}

  /**
   * Keeps what two runs that have passed have in common.
   *
   * @param runNanos the length of a run
   */
  public static OverlapMap of(
      RecordedRun first, RecordedRun second, Resender sender, long runNanos) {
    List<TestRequest> all = TestRequest.in(second);
    if (all.stream().allMatch(each -> each.last().answer().isEmpty())) {
      return none("the tests send none in plain HTTP to a service");
    } else if (first.hasOverlaps() && second.hasOverlaps()) {
      return none("the tests send several at once, so that their order differs between runs");
    } else if (!sender.mode().repeatsRequests()) {
      return none("Ordeal may send no request again");
    }
    Map<Call.Request, List<Call>> earlier = new HashMap<>();
    TestRequest.in(first)
        .forEach(each -> earlier.put(each.name(), first.answeredCalls(each.first())));
    List<Entry> entries = new ArrayList<>();
    int forbidden = 0;
    for (int i = 0; i < all.size(); i++) {
      TestRequest request = all.get(i);
      List<Call> calls = second.answeredCalls(request.first());
      List<Call> writes = CallRole.writes(calls);
      boolean isAllowed = sender.allows(request.first());
      forbidden += isAllowed ? 0 : 1;
      if (earlier.containsKey(request.name())) {
        entries.add(
            new Entry(
                request.name(),
                request.isRead(),
                request.namesDeletion()
                    || (!writes.isEmpty() && writes.stream().allMatch(CallRole::deletes)),
                OwnToken.of(request, all),
                calls.stream()
                    .filter(call ->
                        isAllowed
                            && request.last().isComplete()
                            && earlier.get(request.name()).contains(call))
                    .map(call -> call.at(Optional.of(request.name()), call.number()))
                    .toList(),
                i + 1 < all.size()
                    ? all.get(i + 1).first().beganNanos() - request.first().beganNanos()
                    : runNanos));
      }
    }
    if (forbidden > 0) {
      return new OverlapMap(
          entries,
          Optional.of(
              "Ordeal sends no copy of %s, since it may repeat only reads"
                  .formatted(Phrases.count(forbidden, "request"))));
    } else if (entries.stream().allMatch(each -> each.calls().isEmpty())) {
      return none("none of them always causes a call to another service");
    }
    return new OverlapMap(
        entries,
        Optional.of(
                "only the first %s requests of the tests are overlapped"
                    .formatted(TestRequest.MOST))
            .filter(any -> all.size() == TestRequest.MOST));
  }

  private static OverlapMap none(String why) {
    return new OverlapMap(List.of(), Optional.of("no requests are overlapped, since " + why));
  }

  public Optional<Entry> find(Call.Request name) {
    return entries.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the names from one request on. */
  public List<Call.Request> from(Call.Request first) {
    return entries.stream().map(Entry::name).dropWhile(name -> !name.equals(first)).toList();
  }
}
