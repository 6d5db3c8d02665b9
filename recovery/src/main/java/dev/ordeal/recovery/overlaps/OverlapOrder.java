package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.overlaps.OverlapMap.Entry;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep.Overlap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the ways in which the requests of the tests can overlap, the likeliest races first. */
public final class OverlapOrder {
  /**
   * A copy is held over at most this many later writes, and over the last, which is often a logout.
   */
  private static final int MOST_WRITES = 8;

  private static final int MOST_READS = 3;

  private enum Rank {
    /** The request checks and then writes, or reads and then fills a cache. */
    READ_THEN_WRITE,
    /** It reads what the other request writes, or its calls have no names. */
    SAME_DATA,
    OTHER_READ,
    REST
  }

  private record Lane(Rank rank, Call.Request request) {}

  private record Ranked(Overlap step, Rank rank, int place) {}

  private final Map<Lane, Integer> places = new HashMap<>();
  private final List<Ranked> ranked = new ArrayList<>();

  private OverlapOrder() {}

  /**
   * Returns the overlaps of each call. Its request may overlap its own copy, the same request of a
   * second user, or a later request of its flow.
   */
  public static List<Overlap> of(OverlapMap map) {
    OverlapOrder order = new OverlapOrder();
    Map<Call.Request, Entry> all =
        map.entries().stream().collect(Collectors.toMap(Entry::name, each -> each));
    for (Entry request : map.entries()) {
      List<Entry> writes =
          request.sequel().stream().map(all::get).filter(each -> !each.isRead()).toList();
      for (int later = 0; later < writes.size(); later++) {
        if (later <= MOST_WRITES || later == writes.size() - 1) {
          order.add(request, writes.get(later), map.contested().contains(request.name()));
        }
      }
      if (!request.isRead()) {
        order.addReads(
            request, request.sequel().stream().map(all::get).filter(Entry::isRead).toList());
      }
    }
    return order.ranked.stream()
        .sorted(Comparator.comparing(Ranked::rank).thenComparingInt(Ranked::place))
        .map(Ranked::step)
        .toList();
  }

  /** The last read before a write leaves the fewest checks to be made, and so comes first. */
  private void add(Entry request, Entry until, boolean isContested) {
    List<Call> calls = request.calls();
    List<Call> writes = CallRole.writes(calls);
    List<Call> others = CallRole.writes(until.calls());
    int first = writes.isEmpty() ? calls.size() : calls.indexOf(writes.get(0));
    for (int count = 0; count < calls.size(); count++) {
      int at = count < first ? first - 1 - count : count;
      Call call = calls.get(at);
      List<Call> following = writes.stream().filter(write -> calls.indexOf(write) > at).toList();
      Optional<Call> next = calls.stream().skip(at + 1L).findFirst().filter(following::contains);
      Rank rank =
          request.equals(until)
              ? rankOfTwin(call, next, following)
              : rankOfLater(call, next, others);
      add(new Overlap(call, until.name(), /* isLate= */ false), rank);
      if (isContested && request.equals(until) && rank != Rank.REST) {
        add(
            new Overlap(call, until.name(), /* isLate= */ false, /* isOfAnotherUser= */ true),
            rank);
      }
    }
  }

  private void add(Overlap step, Rank rank) {
    ranked.add(
        new Ranked(step, rank, places.merge(new Lane(rank, step.request()), 1, Integer::sum)));
  }

  /** Between two writes that no transaction joins, a read can meet a record that is half made. */
  private void addReads(Entry request, List<Entry> reads) {
    List<Call> calls = request.calls();
    List<Call> writes = CallRole.writes(calls);
    Set<String> names = new HashSet<>();
    List<Entry> kinds =
        reads.stream().filter(each -> names.add(each.name().name())).limit(MOST_READS).toList();
    for (Call write : writes.subList(0, Math.max(0, writes.size() - 1))) {
      if (calls.stream()
          .skip(calls.indexOf(write))
          .noneMatch(later -> CallRole.commits(later, write))) {
        kinds.forEach(
            read -> add(new Overlap(write, read.name(), /* isLate= */ false), Rank.SAME_DATA));
      }
    }
  }

  private static Rank rankOfTwin(Call call, Optional<Call> nextWrite, List<Call> following) {
    if (call.name().isEmpty()) {
      return following.isEmpty() ? Rank.SAME_DATA : Rank.OTHER_READ;
    } else if (!CallRole.reads(call)) {
      return Rank.REST;
    }
    return nextWrite.isPresent() || touchesAny(call, following)
        ? Rank.READ_THEN_WRITE
        : Rank.OTHER_READ;
  }

  private static Rank rankOfLater(Call call, Optional<Call> nextWrite, List<Call> ofOther) {
    boolean mayRead = CallRole.reads(call) || call.name().isEmpty();
    if (mayRead
        && nextWrite
            .filter(
                fill -> !fill.dependency().equals(call.dependency()) && touchesAny(fill, ofOther))
            .isPresent()) {
      return Rank.READ_THEN_WRITE;
    } else if (mayRead && touchesAny(call, ofOther)) {
      return Rank.SAME_DATA;
    }
    return call.name().isEmpty() && ofOther.isEmpty() ? Rank.OTHER_READ : Rank.REST;
  }

  private static boolean touchesAny(Call call, List<Call> writes) {
    return writes.stream().anyMatch(write -> CallRole.touchSameData(call, write));
  }
}
