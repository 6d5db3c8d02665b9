package dev.ordeal.workload;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Reads every key of the trial after the last fault is healed: acknowledged data must still be
 * there.
 *
 * <p>While the trial runs, it only collects keys. Asked for operations, it reads each key through
 * any free client, and again after {@link #PAUSE_NANOS} where a read did not succeed, until {@link
 * #PATIENCE_NANOS} have passed since it was first asked.
 *
 * @param ask what is asked of each key
 * @param until when a read that does not succeed is not repeated any more; {@link #NOT_BEGUN}
 *     before the first is asked for
 * @param noted every key that was touched
 * @param todo keys to read next, in order of time
 * @param hidden until when a call that did not succeed may keep an element of its key from others
 */
record FinalReads(
    Ask ask, long until, Set<String> noted, List<Due> todo, Map<String, Long> hidden, long seed)
    implements Generator {
  static final long PATIENCE_NANOS = 10_000_000_000L;
  static final long PAUSE_NANOS = 250_000_000L;
  static final long NOT_BEGUN = -1;

  /** How long a broker may take to notice a lost client and requeue that client's messages. */
  private static final long HIDDEN_NANOS = 5_000_000_000L;

  /**
   * A function to call on each key.
   *
   * @param value its argument, or null
   * @param untilEmpty whether to call it until its result is null
   */
  record Ask(String f, Object value, boolean untilEmpty) {}

  /** A key, and when to read it at the earliest. */
  record Due(String key, long at) {}

  /** Reads each key once. */
  static FinalReads once(long seed) {
    return of(new Ask("read", null, false), seed);
  }

  static FinalReads of(Ask ask, long seed) {
    return new FinalReads(ask, NOT_BEGUN, Set.of(), List.of(), Map.of(), seed);
  }

  @Override
  public Step next(Context context) {
    if (until == NOT_BEGUN) {
      Map<String, Long> still = new HashMap<>(hidden);
      still.values().removeIf(shown -> shown <= context.now());
      return new FinalReads(ask, context.now() + PATIENCE_NANOS, noted, todo, still, seed)
          .next(context);
    }
    if (todo.isEmpty() && context.isAllFree()) {
      return Step.DONE;
    }
    if (todo.isEmpty() || !context.isAnyFree()) {
      return new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
    }
    if (todo.get(0).at() > context.now()) {
      return new Step.Later(todo.get(0).at(), this);
    }
    SplittableRandom random = new SplittableRandom(seed);
    int thread = context.anyFree(random);
    Generator rest =
        new FinalReads(ask, until, noted, todo.subList(1, todo.size()), hidden, random.nextLong());
    return new Step.Emit(thread, new Operation(ask.f(), todo.get(0).key(), ask.value()), rest);
  }

  @Override
  public Generator update(Context context, Event event) {
    String key = event.operation().key();
    if (until == NOT_BEGUN) {
      if (noted.contains(key)) {
        return new FinalReads(ask, until, noted, todo, hiddenAfter(event), seed);
      }
      Set<String> more = new LinkedHashSet<>(noted);
      more.add(key);
      return new FinalReads(ask, until, more, with(new Due(key, 0)), hiddenAfter(event), seed);
    }
    if (!event.type().completes()) {
      return this;
    }
    if (event.type() != EventType.OK) {
      return event.time() < until
          ? again(new Due(key, event.time() + PAUSE_NANOS), hiddenAfter(event))
          : this;
    }
    if (ask.untilEmpty() && event.operation().value() != null) {
      return again(new Due(key, event.time()), hidden);
    }
    Map<String, Long> still = new HashMap<>(hidden);
    Long shown = still.remove(key);
    return shown == null ? this : again(new Due(key, shown), still);
  }

  private Map<String, Long> hiddenAfter(Event event) {
    boolean takes = ask.untilEmpty() && event.operation().f().equals(ask.f());
    if (!takes || !event.type().completes() || event.type() == EventType.OK) {
      return hidden;
    }
    Map<String, Long> more = new HashMap<>(hidden);
    more.put(event.operation().key(), event.time() + HIDDEN_NANOS);
    return more;
  }

  private Generator again(Due due, Map<String, Long> still) {
    return new FinalReads(ask, until, noted, with(due), still, seed);
  }

  private List<Due> with(Due due) {
    List<Due> more = new ArrayList<>(todo);
    int place = more.size();
    while (place > 0 && more.get(place - 1).at() > due.at()) {
      place--;
    }
    more.add(place, due);
    return more;
  }
}
