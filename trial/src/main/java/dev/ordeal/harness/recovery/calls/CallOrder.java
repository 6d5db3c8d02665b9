package dev.ordeal.harness.recovery.calls;

import dev.ordeal.harness.recovery.calls.CallNames.Kind;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.harness.walk.WalkStep.BreakCall;
import dev.ordeal.report.search.CallFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists the ways to break the calls of a stack, the most telling first. */
public final class CallOrder {
  /** Most pools have 5 to 25 connections. */
  private static final int REPEATS = 32;

  private enum Rank {
    COMMIT,
    NEW_WRITE,
    NEW_READ,
    FURTHER_WRITE,
    FURTHER_READ
  }

  private record Lane(Rank rank, Call.Pair pair) {}

  /** A call, and its place among those of its rank and pair, so that the pairs take turns. */
  private record Ranked(CallMap.Entry entry, Rank rank, int place, boolean isNew) {}

  private CallOrder() {}

  /**
   * Returns both ways for each call, and then a held reply for each caller and dependency. A caller
   * sees the same reset in both ways, so only the one without side effects is repeated.
   */
  public static List<BreakCall> of(CallMap map) {
    List<BreakCall> steps = new ArrayList<>();
    for (Ranked each : ranked(map)) {
      Call call = each.entry().call();
      steps.add(new BreakCall(CallFault.DROP_CALL, call, 1, each.isNew() ? REPEATS : 0));
      if (each.entry().hasReply()) {
        steps.add(new BreakCall(CallFault.DROP_REPLY, call, 1, 0));
      }
    }
    toHold(map).forEach(call -> steps.add(new BreakCall(CallFault.HOLD_REPLY, call, 1, 0)));
    return steps;
  }

  /** Returns the same fault for a request that cannot be sent again: the tests repeat it. */
  public static BreakCall inRuns(BreakCall step) {
    return new BreakCall(step.way(), step.call(), REPEATS, 0);
  }

  private static List<Ranked> ranked(CallMap map) {
    Set<Call> kinds = new HashSet<>();
    Map<Lane, Integer> places = new HashMap<>();
    List<Ranked> all = new ArrayList<>();
    for (CallMap.Entry entry : map.entries()) {
      Call call = entry.call();
      boolean isNew =
          kinds.add(
              new Call(
                  Optional.empty(),
                  call.caller(),
                  call.dependency(),
                  call.name(),
                  call.name().isEmpty() ? call.number() : 1));
      Rank rank = rank(entry, isNew);
      all.add(
          new Ranked(
              entry, rank, places.merge(new Lane(rank, call.pair()), 1, Integer::sum), isNew));
    }
    all.sort(Comparator.comparing(Ranked::rank).thenComparing(Ranked::place));
    return all;
  }

  private static Rank rank(CallMap.Entry entry, boolean isNew) {
    Call call = entry.call();
    Kind kind = Kind.of(call.name());
    boolean isInWrite =
        call.request().filter(each -> Kind.of(each.name()) == Kind.WRITE).isPresent();
    // An encrypted commit is likely to be among the last calls of a request that writes.
    boolean mayWrite = call.name().isEmpty() && isInWrite;
    if ((kind == Kind.COMMIT && (isNew || isInWrite))
        || (mayWrite && entry.position() >= entry.calls() - 1)) {
      return Rank.COMMIT;
    }
    if (kind == Kind.OTHER) {
      return isNew ? Rank.NEW_READ : mayWrite ? Rank.FURTHER_WRITE : Rank.FURTHER_READ;
    }
    return isNew ? Rank.NEW_WRITE : Rank.FURTHER_WRITE;
  }

  /** A handshake, which has no name, often has a time-out when the calls after it have none. */
  private static List<Call> toHold(CallMap map) {
    Map<Call.Pair, Call> chosen = new LinkedHashMap<>();
    Comparator<Call> fitness =
        Comparator.comparing((Call call) -> call.request().isPresent())
            .thenComparing(call -> !call.name().isEmpty());
    for (CallMap.Entry entry : map.entries()) {
      if (entry.hasReply()) {
        chosen.merge(
            entry.call().pair(),
            entry.call(),
            (earlier, later) -> {
              int order = fitness.compare(later, earlier);
              return order > 0 || (order == 0 && later.name().isEmpty()) ? later : earlier;
            });
      }
    }
    return List.copyOf(chosen.values());
  }
}
