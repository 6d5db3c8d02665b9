package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Urgency;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lets the copies of a stack run their commands on the host one at a time. Not thread-safe. */
final class Turns {
  /** A copy that is catching up on its runs asks again within this time, and should go first. */
  private static final long GRACE_NANOS = 300_000_000L;

  /** After this long, a run takes its place among those of the next higher urgency. */
  private static final long LONGEST_WAIT_NANOS = 45_000_000_000L;

  private record Request(Copy copy, Urgency urgency, long sinceNanos, Runnable then) {
    Urgency urgencyAt(long nanos) {
      if (nanos - sinceNanos <= LONGEST_WAIT_NANOS) {
        return urgency;
      }
      return urgency == Urgency.LOW ? Urgency.USUAL : Urgency.HIGH;
    }
  }

  private final List<Request> queue = new ArrayList<>();
  private Optional<Copy> holder = Optional.empty();

  private long freeSinceNanos;
  private boolean isWakeUpTaken;
  private Urgency lastGranted = Urgency.USUAL;

  void request(Copy copy, Urgency urgency, Runnable then, long nowNanos) {
    queue.add(new Request(copy, urgency, nowNanos, then));
    grant(nowNanos);
  }

  /** Ends the turn of a copy, if it has it. */
  void release(Copy copy, long nowNanos) {
    if (holder.equals(Optional.of(copy))) {
      holder = Optional.empty();
      freeSinceNanos = nowNanos;
      isWakeUpTaken = false;
      grant(nowNanos);
    }
  }

  void remove(Copy copy, long nowNanos) {
    queue.removeIf(request -> request.copy().equals(copy));
    release(copy, nowNanos);
  }

  /** Returns once for each turn when a request that yields now will be due. */
  Optional<Long> takeWakeUp() {
    if (holder.isPresent() || queue.isEmpty() || isWakeUpTaken) {
      return Optional.empty();
    }
    isWakeUpTaken = true;
    return Optional.of(freeSinceNanos + GRACE_NANOS);
  }

  /** Gives the turn to the most urgent request. */
  void grant(long nowNanos) {
    if (holder.isPresent() || queue.isEmpty()) {
      return;
    }
    queue.removeIf(request -> request.copy().state() == Copy.State.ENDING);
    queue.stream()
        .min(Comparator.comparing(request -> request.urgencyAt(nowNanos)))
        .filter(
            request ->
                !yields(request.urgencyAt(nowNanos)) || nowNanos - freeSinceNanos >= GRACE_NANOS)
        .ifPresent(
            request -> {
              queue.remove(request);
              holder = Optional.of(request.copy());
              lastGranted = request.urgency();
              request.then().run();
            });
  }

  private boolean yields(Urgency urgency) {
    return urgency == Urgency.LOW || (urgency == Urgency.USUAL && lastGranted == Urgency.FOLLOWED);
  }
}
