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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the ways to break the calls of a stack, the most telling first. */
public final class CallOrder {
  /** Most pools have 5 to 25 connections. */
  private static final int REPEATS = 32;

  private enum Rank {
    COMMIT,
    NEW_WRITE,
    NEW_READ,
    FURTHER_WRITE,
    FURTHER_READ,
    /** A lost reply to a read looks like a read that never arrives, and a farewell has no reply. */
    LITTLE_NEWS
  }

  private record Lane(Rank rank, Call.Pair pair) {}

  private record Role(Kind kind, Call.Pair pair) {}

  /** A fault, and its place among those of its rank and pair, so that the pairs take turns. */
  private record Ranked(BreakCall step, Rank rank, int place) {}

  private final CallMap map;
  private final Set<Call.Pair> named;
  private final Set<Call> seenNames = new HashSet<>();
  private final Set<Role> seenRoles = new HashSet<>();
  private final Map<Lane, Integer> places = new HashMap<>();
  private final List<Ranked> ranked = new ArrayList<>();

  private CallOrder(CallMap map) {
    this.map = map;
    named =
        map.entries().stream()
            .map(CallMap.Entry::call)
            .filter(call -> !call.name().isEmpty())
            .map(Call::pair)
            .collect(Collectors.toSet());
  }

  /** Returns both ways for each call, and then a held reply for each caller and dependency. */
  public static List<BreakCall> of(CallMap map) {
    CallOrder order = new CallOrder(map);
    map.entries().forEach(order::add);
    return Stream.concat(
            order.ranked.stream()
                .sorted(Comparator.comparing(Ranked::rank).thenComparing(Ranked::place))
                .map(Ranked::step),
            toHold(map).stream().map(call -> new BreakCall(CallFault.HOLD_REPLY, call, 1, 0)))
        .toList();
  }

  /** Returns the same fault for a request that cannot be sent again: the tests repeat it. */
  public static BreakCall inRuns(BreakCall step) {
    return new BreakCall(step.way(), step.call(), REPEATS, 0);
  }

  /**
   * A caller sees the same reset in both ways, so only the one without side effects is repeated. A
   * caller without a pool can still leak a lock or a thread, and gets that for each kind of call.
   */
  private void add(CallMap.Entry entry) {
    Call call = entry.call();
    Kind kind = kindOf(entry);
    boolean isNew =
        seenNames.add(
            new Call(
                Optional.empty(),
                call.caller(),
                call.dependency(),
                call.name(),
                call.name().isEmpty() ? call.number() : 1));
    boolean isRepeated =
        entry.hasReply()
            && (seenRoles.add(new Role(kind, call.pair()))
                || (isNew && map.pooled().contains(call.pair())));
    Rank rank = entry.hasReply() ? rank(kind, isNew, call) : Rank.LITTLE_NEWS;
    add(new BreakCall(CallFault.DROP_CALL, call, 1, isRepeated ? REPEATS : 0), rank);
    if (entry.hasReply()) {
      add(
          new BreakCall(CallFault.DROP_REPLY, call, 1, 0),
          kind == Kind.OTHER || kind == Kind.BEGIN ? Rank.LITTLE_NEWS : rank);
    }
  }

  private void add(BreakCall step, Rank rank) {
    ranked.add(
        new Ranked(step, rank, places.merge(new Lane(rank, step.call().pair()), 1, Integer::sum)));
  }

  /** An encrypted commit is likely to be among the last calls of a request that writes. */
  private Kind kindOf(CallMap.Entry entry) {
    if (named.contains(entry.call().pair()) || !isInWrite(entry.call())) {
      return Kind.of(entry.call().name());
    }
    return entry.position() >= entry.calls() - 1 ? Kind.COMMIT : Kind.WRITE;
  }

  private static boolean isInWrite(Call call) {
    return call.request().filter(each -> Kind.of(each.name()) == Kind.WRITE).isPresent();
  }

  private static Rank rank(Kind kind, boolean isNew, Call call) {
    if (kind == Kind.COMMIT && (isNew || isInWrite(call))) {
      return Rank.COMMIT;
    }
    if (kind == Kind.OTHER) {
      return isNew ? Rank.NEW_READ : Rank.FURTHER_READ;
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
