package dev.ordeal.harness.recovery.calls;

import dev.ordeal.harness.recovery.calls.CallNames.Kind;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.harness.walk.WalkStep.BreakCall;
import dev.ordeal.report.search.CallFault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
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
    FURTHER_COMMIT,
    FURTHER_WRITE,
    FURTHER_READ,
    /** A lost reply to a read looks like a read that never arrives, and a farewell has no reply. */
    LITTLE_NEWS
  }

  private record Lane(Rank rank, Call.Pair pair, Optional<String> request) {}

  private record Role(Kind kind, Call.Pair pair) {}

  /** A fault, and its place in its lane, so that the pairs and the requests take turns. */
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
            toHold(map).stream().map(entry -> step(CallFault.HOLD_REPLY, entry, 0)))
        .toList();
  }

  /** Returns the same fault for a request that cannot be sent again: the tests repeat it. */
  public static BreakCall inRuns(BreakCall step) {
    return new BreakCall(step.way(), step.call(), step.position(), REPEATS, 0);
  }

  /**
   * A caller sees the same reset in both ways, so only the one without side effects is repeated. A
   * caller without a pool can still leak a lock or a thread, and gets that for each kind of call.
   */
  private void add(CallMap.Entry entry) {
    Call call = entry.call();
    Kind kind = kindOf(entry);
    int number = call.name().isEmpty() ? call.number() : 1;
    boolean hasNewName =
        seenNames.add(
            new Call(Optional.empty(), call.caller(), call.dependency(), call.name(), number));
    boolean isPooled = map.pooled().contains(call.pair());
    // Without a pool, the calls that have no name are mostly the same handshake in each request.
    boolean isNew =
        hasNewName
            || (call.name().isEmpty()
                && isPooled
                && call.request().filter(each -> each.number() == 1).isPresent());
    boolean isRepeated =
        entry.hasReply()
            && (seenRoles.add(new Role(kind, call.pair())) || (hasNewName && isPooled));
    Rank rank = entry.hasReply() ? rank(kind, isNew, call) : Rank.LITTLE_NEWS;
    add(step(CallFault.DROP_CALL, entry, isRepeated ? REPEATS : 0), rank);
    if (entry.hasReply()) {
      add(
          step(CallFault.DROP_REPLY, entry, 0),
          kind == Kind.OTHER || kind == Kind.BEGIN ? Rank.LITTLE_NEWS : rank);
    }
  }

  private static BreakCall step(CallFault way, CallMap.Entry entry, int resends) {
    OptionalInt position =
        entry.call().request().isPresent() ? OptionalInt.of(entry.position()) : OptionalInt.empty();
    return new BreakCall(way, entry.call(), position, 1, resends);
  }

  private void add(BreakCall step, Rank rank) {
    Lane lane = new Lane(rank, step.call().pair(), step.call().request().map(Call.Request::name));
    ranked.add(new Ranked(step, rank, places.merge(lane, 1, Integer::sum)));
  }

  /** An encrypted commit is likely to be among the last calls of a request that writes. */
  private Kind kindOf(CallMap.Entry entry) {
    Call call = entry.call();
    if (!call.name().isEmpty() || !isInWrite(call)) {
      return Kind.of(call.name());
    }
    if (named.contains(call.pair())) {
      return map.pooled().contains(call.pair()) ? Kind.WRITE : Kind.OTHER;
    }
    return entry.position() >= entry.calls() - 1 ? Kind.COMMIT : Kind.WRITE;
  }

  private static boolean isInWrite(Call call) {
    return call.request().filter(each -> Kind.of(each.name()) == Kind.WRITE).isPresent();
  }

  private static Rank rank(Kind kind, boolean isNew, Call call) {
    if (kind == Kind.COMMIT && (isNew || isInWrite(call))) {
      return isNew ? Rank.COMMIT : Rank.FURTHER_COMMIT;
    }
    if (kind == Kind.OTHER) {
      return isNew ? Rank.NEW_READ : Rank.FURTHER_READ;
    }
    return isNew ? Rank.NEW_WRITE : Rank.FURTHER_WRITE;
  }

  /** A handshake, which has no name, often has a time-out when the calls after it have none. */
  private static Collection<CallMap.Entry> toHold(CallMap map) {
    Map<Call.Pair, CallMap.Entry> chosen = new LinkedHashMap<>();
    Comparator<Call> fitness =
        Comparator.comparing((Call call) -> call.request().isPresent())
            .thenComparing(call -> !call.name().isEmpty());
    for (CallMap.Entry entry : map.entries()) {
      if (entry.hasReply()) {
        chosen.merge(
            entry.call().pair(),
            entry,
            (earlier, later) -> {
              int order = fitness.compare(later.call(), earlier.call());
              return order > 0 || (order == 0 && later.call().name().isEmpty()) ? later : earlier;
            });
      }
    }
    return chosen.values();
  }
}
