package dev.ordeal.workload;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.SplittableRandom;

/**
 * Draws the operations of a register that is deleted, or has values of many sizes. It has no cas:
 * where a client builds one from versions, a key that is created again may get an old version.
 *
 * @param bytesMax 0 for plain numbers
 * @param written how many values were drawn for this key
 * @param isFilled whether a write was drawn since the last acknowledged deletion
 */
record DataOperations(
    boolean deletes, boolean overwrites, int bytesMax, long written, boolean isFilled, long seed)
    implements Generator {
  @Override
  public Step next(Context context) {
    if (!context.isAnyFree()) {
      return new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
    }
    SplittableRandom random = new SplittableRandom(seed);
    int thread = context.anyFree(random);
    if (random.nextBoolean()) {
      return new Step.Emit(
          thread, new Operation("read", null, null), after(written, isFilled, random));
    }
    if (deletes && ((isFilled && !overwrites) || random.nextInt(isFilled ? 2 : 16) == 0)) {
      return new Step.Emit(
          thread, new Operation("delete", null, null), after(written, isFilled, random));
    }
    long number = written + 1;
    Object value = bytesMax == 0 ? (Object) number : SizedValue.draw(number, bytesMax, random);
    return new Step.Emit(thread, new Operation("write", null, value), after(number, true, random));
  }

  private DataOperations after(long count, boolean filled, SplittableRandom random) {
    return new DataOperations(deletes, overwrites, bytesMax, count, filled, random.nextLong());
  }

  @Override
  public Generator update(Context context, Event event) {
    return event.type() == EventType.OK && event.operation().f().equals("delete")
        ? new DataOperations(deletes, overwrites, bytesMax, written, false, seed)
        : this;
  }
}
