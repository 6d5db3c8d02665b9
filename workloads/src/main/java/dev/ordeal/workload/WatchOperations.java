package dev.ordeal.workload;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Draws the operations of {@link WatchWorkload}. A thread mostly goes on where its last watch
 * ended, also with a new client.
 *
 * @param positions the last revision that each thread knows
 */
record WatchOperations(long written, Map<Integer, Long> positions, long seed) implements Generator {
  static final String KEY = "w";

  @Override
  public Step next(Context context) {
    if (!context.isAnyFree()) {
      return new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
    }
    SplittableRandom random = new SplittableRandom(seed);
    int thread = context.anyFree(random);
    if (random.nextBoolean()) {
      long known = positions.getOrDefault(thread, 0L);
      long after = random.nextInt(8) == 0 ? Math.max(0, known - random.nextInt(20)) : known;
      return new Step.Emit(
          thread,
          new Operation(WatchWorkload.NAME, KEY, after),
          new WatchOperations(written, positions, random.nextLong()));
    }
    Long value = written > 0 && random.nextInt(3) == 0 ? null : written + 1;
    return new Step.Emit(
        thread,
        new Operation("change", KEY, value),
        new WatchOperations(written + 1, positions, random.nextLong()));
  }

  @Override
  public Generator update(Context context, Event event) {
    if (event.type() == EventType.OK
        && event.operation().value() instanceof Map<?, ?> watched
        && watched.get("up-to") instanceof Long revision) {
      Map<Integer, Long> moved = new HashMap<>(positions);
      moved.put(context.threadOf(event.process()), revision);
      return new WatchOperations(written, moved, seed);
    }
    return this;
  }
}
