package dev.ordeal.workload;

import dev.ordeal.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Spreads operations over time; see {@link Generators#stagger}.
 *
 * @param meanNanos the mean interval between two operations of all threads together
 * @param due when each thread may begin its next operation; empty until the first is asked for
 */
record Stagger(long meanNanos, List<Long> due, long seed, Generator inner) implements Generator {

  static Stagger of(double ratePerSecond, long seed, Generator inner) {
    if (!(ratePerSecond > 0)) {
      throw new IllegalArgumentException("the rate must be more than 0, not " + ratePerSecond);
    }
    return new Stagger(Math.max(1, Math.round(1e9 / ratePerSecond)), List.of(), seed, inner);
  }

  @Override
  public Step next(Context context) {
    int first = context.firstThread();
    int threads = context.endOfThreads() - first;
    if (due.size() != threads) {
      return begun(context.now(), threads).next(context);
    }
    Context ready = context.withFreeOnly(thread -> due.get(thread - first) <= context.now());
    if (!ready.isAnyFree()) {
      return inner.isDone(context) ? Step.DONE : new Step.Later(nextDue(context), this);
    }
    return switch (inner.next(ready)) {
      case Step.Emit emit ->
          emit.withRest(after(emit.thread() - first, context.now(), emit.rest()));
      case Step.Later later ->
          new Step.Later(
              Math.min(later.atNanos(), nextDue(context)),
              new Stagger(meanNanos, due, seed, later.rest()));
      case Step.Done done -> done;
    };
  }

  /** The threads begin one after another, and the seed chooses the first. */
  private Stagger begun(long now, int threads) {
    SplittableRandom random = new SplittableRandom(seed);
    int shift = random.nextInt(threads);
    List<Long> starts =
        IntStream.range(0, threads)
            .mapToObj(thread -> now + ((thread + shift) % threads) * meanNanos)
            .toList();
    return new Stagger(meanNanos, starts, random.nextLong(), inner);
  }

  private Stagger after(int thread, long now, Generator rest) {
    SplittableRandom random = new SplittableRandom(seed);
    long interval = meanNanos * due.size();
    // A thread catches up by one interval at most, so that no burst follows a slow operation.
    long base = Math.max(due.get(thread), now - interval);
    List<Long> next = new ArrayList<>(due);
    next.set(thread, base + random.nextLong(2 * interval + 1));
    return new Stagger(meanNanos, next, random.nextLong(), rest);
  }

  /** Returns when the next of the free threads that still wait for their turn is due. */
  private long nextDue(Context context) {
    long earliest = Step.Later.WHEN_SOMETHING_COMPLETES;
    for (int thread = 0; thread < due.size(); thread++) {
      if (due.get(thread) > context.now() && context.isFree(context.firstThread() + thread)) {
        earliest = Math.min(earliest, due.get(thread));
      }
    }
    return earliest;
  }

  @Override
  public Generator update(Context context, Event event) {
    return new Stagger(meanNanos, due, seed, inner.update(context, event));
  }
}
