package dev.ordeal.recovery.calls;

import dev.ordeal.recovery.calls.CallNames.Kind;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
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

  /** Each of these faults costs a start of its caller. */
  private static final int MOST_KILLS = 8;

  private static final int MOST_HTTP_CALLS_OF_START = 6;
  private static final int MOST_OTHER_CALLS_OF_START = 3;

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

  private record Lane(Rank rank, Call.Pair pair, Optional<String> request, boolean isErrorAnswer) {}

  /** What one service does for one request. */
  private record Work(String caller, Optional<Call.Request> request, Call.When when) {}

  private record Role(Kind kind, Call.Pair pair) {}

  /** A fault, and its place in its lane, so that the pairs and the requests take turns. */
  private record Ranked(BreakCall step, Rank rank, int place) {}

  private final CallMap map;
  private final Set<Call.Pair> named;
  private final Set<Call> seenNames = new HashSet<>();
  private final Set<Role> seenRoles = new HashSet<>();

  /** The pairs that have a call with status 429 among their first faults. */
  private final Set<Call.Pair> limited = new HashSet<>();

  private final Map<Lane, Integer> places = new HashMap<>();
  private final List<Ranked> ranked = new ArrayList<>();

  private CallOrder(CallMap map) {
    this.map = map;
    named =
        map.entries().stream()
            .map(CallMap.Entry::call)
            .filter(call -> !call.name().isEmpty() && !call.isPush())
            .map(Call::pair)
            .collect(Collectors.toSet());
  }

  /**
   * Returns the quick faults of each call, the kills of callers, and a held reply for each caller
   * and dependency.
   */
  public static List<BreakCall> of(CallMap map) {
    CallOrder order = new CallOrder(map);
    for (CallMap.Entry entry : map.entries()) {
      if (entry.call().isPush()) {
        order.add(step(CallFault.DROP_PUSH, entry, 0), Rank.NEW_WRITE);
        order.add(step(CallFault.DELAY_PUSH, entry, 0), Rank.NEW_WRITE);
      } else if (entry.call().isMadeOnce()) {
        order.add(step(CallNames.failureOf(entry.call().name()), entry, 0), Rank.NEW_READ);
      } else {
        order.add(entry);
      }
    }
    return Stream.of(
            order.sorted(),
            new CallOrder(map).kills(),
            toHold(map).stream().map(entry -> step(CallFault.HOLD_REPLY, entry, 0)))
        .flatMap(some -> some)
        .toList();
  }

  private Stream<BreakCall> sorted() {
    return ranked.stream()
        .sorted(Comparator.comparing(Ranked::rank).thenComparingInt(Ranked::place))
        .map(Ranked::step);
  }

  /**
   * Returns the faults of calls that are made only once. The writes of a start are left to the
   * column 'first start'.
   */
  public static List<BreakCall> ofStart(List<CallMap.Entry> entries) {
    Stream<BreakCall> ofHttp =
        entries.stream()
            .filter(each -> CallNames.isOfHttp(each.call().name()))
            .limit(MOST_HTTP_CALLS_OF_START)
            .flatMap(each ->
                Stream.of(step(CallFault.ANSWER_503, each, 0), step(CallFault.DROP_CALL, each, 0)));
    Stream<BreakCall> others =
        entries.stream()
            .filter(each -> CallNames.mayFetch(each.call().name()))
            .limit(MOST_OTHER_CALLS_OF_START)
            .map(each -> step(CallFault.DROP_CALL, each, 0));
    return Stream.concat(ofHttp, others).toList();
  }

  /**
   * A caller dies between two writes of a request, and after each write of a job. A transaction is
   * one write.
   */
  private Stream<BreakCall> kills() {
    Map<Work, List<CallMap.Entry>> writes = new LinkedHashMap<>();
    Set<Call.Pair> inTransaction = new HashSet<>();
    for (CallMap.Entry entry : map.entries()) {
      Call call = entry.call();
      Kind kind = kindOf(entry);
      if (CallNames.beginsTransaction(call.name())) {
        inTransaction.add(call.pair());
      } else if (kind == Kind.COMMIT || call.name().equals("ROLLBACK")) {
        inTransaction.remove(call.pair());
      }
      if ((kind == Kind.COMMIT || (kind == Kind.WRITE && !isCommittedLater(entry)))
          && !inTransaction.contains(call.pair())
          && !call.isMadeOnce()) {
        writes
            .computeIfAbsent(
                new Work(call.caller(), call.request(), call.when()), any -> new ArrayList<>())
            .add(entry);
      }
    }
    Set<Call> seen = new HashSet<>();
    writes.forEach((work, all) -> {
      for (CallMap.Entry each :
          work.when() == Call.When.AFTER_REQUEST ? all : all.subList(0, all.size() - 1)) {
        boolean isNew = seen.add(each.call().kind()) || each.call().name().isEmpty();
        add(step(CallFault.KILL_CALLER, each, 0), isNew ? Rank.NEW_WRITE : Rank.FURTHER_WRITE);
      }
    });
    Map<String, Integer> counts = new HashMap<>();
    return sorted().toList().stream()
        .filter(step -> counts.merge(step.call().caller(), 1, Integer::sum) <= MOST_KILLS);
  }

  /** JDBC sends its {@code BEGIN} with the first statement, so that only the commit shows. */
  private boolean isCommittedLater(CallMap.Entry write) {
    return map.entries().stream()
        .dropWhile(each -> !each.equals(write))
        .map(CallMap.Entry::call)
        .filter(call ->
            call.pair().equals(write.call().pair())
                && call.request().equals(write.call().request()))
        .takeWhile(call -> !CallNames.beginsTransaction(call.name()))
        .anyMatch(call -> call.name().equals("COMMIT"));
  }

  /**
   * Returns the fault that lets the call of a step keep failing, so that a retry cannot hide it.
   */
  public static BreakCall lasting(BreakCall step) {
    return new BreakCall(CallFault.KEEP_FAILING, step.call(), step.position(), 1, 0);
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
    Rank rank =
        entry.hasReply() || (isPooled && kind != Kind.OTHER)
            ? rank(kind, isNew, call)
            : Rank.LITTLE_NEWS;
    add(step(CallFault.DROP_CALL, entry, isRepeated ? REPEATS : 0), rank);
    if (entry.hasReply()) {
      add(
          step(CallFault.DROP_REPLY, entry, 0),
          kind == Kind.OTHER || kind == Kind.BEGIN ? Rank.LITTLE_NEWS : rank);
    }
    if (entry.hasReply() && CallNames.isOfHttp(call.name())) {
      add(step(CallFault.ANSWER_503, entry, hasNewName ? REPEATS : 0), rank);
      if (hasNewName) {
        add(
            step(CallFault.ANSWER_429, entry, REPEATS),
            limited.add(call.pair()) ? rank : Rank.FURTHER_WRITE);
      }
    }
  }

  private static BreakCall step(CallFault way, CallMap.Entry entry, int resends) {
    OptionalInt position =
        entry.call().request().isPresent() && entry.call().when() == Call.When.IN_RUN
            ? OptionalInt.of(entry.position())
            : OptionalInt.empty();
    return new BreakCall(way, entry.call(), position, 1, resends);
  }

  private void add(BreakCall step, Rank rank) {
    Lane lane =
        new Lane(
            rank,
            step.call().pair(),
            step.call().request().map(Call.Request::name),
            step.way().isErrorAnswer());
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

  /** Returns the request that causes a call, if that request writes. */
  public static Optional<Call.Request> writeOf(Call call) {
    return call.request().filter(each -> Kind.of(each.name()) == Kind.WRITE);
  }

  private static boolean isInWrite(Call call) {
    return writeOf(call).isPresent();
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
        Comparator.comparing(
                (Call call) -> call.request().isPresent() && call.when() == Call.When.IN_RUN)
            .thenComparing(call -> !call.name().isEmpty());
    for (CallMap.Entry entry : map.entries()) {
      // A worker may wait for a job for ever.
      if (entry.hasReply()
          && !entry.call().isPush()
          && !entry.call().isMadeOnce()
          && !(map.beginsJob(entry.call()) && CallNames.mayBlock(entry.call().name()))) {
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
