package dev.ordeal.recovery.table;

import dev.ordeal.recovery.Urgency;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the copies of a stack run their commands on the host one at a time. They share the time, not
 * the number of runs, so a copy whose tests hang until their time-out gets fewer runs than one
 * whose tests pass. This is start-time fair queueing. Not thread-safe.
 */
final class TestRunQueue {
  /** A copy that has been idle, if only between two runs, can save at most this much time. */
  private static final long CREDIT_NANOS = 2_000_000_000L;

  private record Request(Copy copy, long dueNanos, Runnable then) {}

  private final List<Request> queue = new ArrayList<>();

  /** The time that each copy has used. */
  private final Map<Copy, Long> used = new HashMap<>();

  /** The least that a waiting copy has used. */
  private long level;

  private Optional<Request> holder = Optional.empty();
  private long heldSinceNanos;

  void request(Copy copy, Urgency urgency, Runnable then, long nowNanos) {
    used.merge(copy, level - CREDIT_NANOS, Math::max);
    queue.add(new Request(copy, nowNanos + urgency.mayWait().toNanos(), then));
    grant(nowNanos);
  }

  /** Ends the turn of a copy, if it has it. */
  void release(Copy copy, long nowNanos) {
    if (holder.filter(each -> each.copy().equals(copy)).isPresent()) {
      used.merge(copy, nowNanos - heldSinceNanos, Long::sum);
      holder = Optional.empty();
      grant(nowNanos);
    }
  }

  void remove(Copy copy, long nowNanos) {
    queue.removeIf(request -> request.copy().equals(copy));
    release(copy, nowNanos);
    used.remove(copy);
  }

  private void grant(long nowNanos) {
    queue.removeIf(request -> request.copy().state() == Copy.State.ENDING);
    if (holder.isPresent() || queue.isEmpty()) {
      return;
    }
    Request inOrder = Collections.min(queue, Comparator.comparing(each -> used.get(each.copy())));
    Request earliest = Collections.min(queue, Comparator.comparingLong(Request::dueNanos));
    Request next = earliest.dueNanos() <= nowNanos ? earliest : inOrder;
    level = Math.max(level, used.get(inOrder.copy()));
    queue.remove(next);
    holder = Optional.of(next);
    heldSinceNanos = nowNanos;
    next.then().run();
  }
}
