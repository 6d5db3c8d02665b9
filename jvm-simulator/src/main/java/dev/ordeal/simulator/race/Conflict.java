package dev.ordeal.simulator.race;

/**
 * Two uses of one object without a common lock, of which one may change it. A {@link Switch} at the
 * earlier place may reverse their order.
 *
 * @param pass which pass of the earlier place it was
 * @param gapNanos the time between the two
 * @param awaited whether the first thread, which runs a test, came second or slept in between
 * @param sameThread whether one thread made both in different tasks, which a pool may give to two
 * @param hasSteps whether the earlier one calls a JDK object within which a thread can stop
 */
public record Conflict(
    Place earlier,
    long pass,
    Place later,
    long gapNanos,
    boolean awaited,
    boolean sameThread,
    boolean hasSteps) {}
