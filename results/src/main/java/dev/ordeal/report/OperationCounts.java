package dev.ordeal.report;

import dev.ordeal.check.explain.Phrases;
import java.util.OptionalDouble;

/**
 * The number of operations that clients invoked in a period, by their completion, and the rates
 * that a user would have seen. {@code OperationCounter} says why those are not plain shares of the
 * counts.
 *
 * @param ok successful operations
 * @param refused operations that the present state did not allow, such as a cas that found another
 *     value
 * @param fail operations that failed for any other reason
 * @param info operations with an unknown outcome
 * @param nanos the length of the period
 * @param okRate the share of successful operations, or nothing without operations
 * @param answeredRate the share of operations that were successful or refused
 */
public record OperationCounts(
    long ok,
    long refused,
    long fail,
    long info,
    long nanos,
    OptionalDouble okRate,
    OptionalDouble answeredRate) {

  /** Takes the rates from the counts alone. */
  public OperationCounts(long ok, long refused, long fail, long info, long nanos) {
    this(
        ok,
        refused,
        fail,
        info,
        nanos,
        share(ok, ok + refused + fail + info),
        share(ok + refused, ok + refused + fail + info));
  }

  /** Returns the number of all operations. */
  public long operations() {
    return ok + refused + fail + info;
  }

  /** Returns the successful operations per second, or nothing for an empty period. */
  public OptionalDouble okPerSecond() {
    return nanos <= 0 ? OptionalDouble.empty() : OptionalDouble.of(ok * 1e9 / nanos);
  }

  /** Returns the four counts in words: {@code 3,144 ok, 46 refused, 414 fail, 13 unknown}. */
  public String breakdown() {
    return Phrases.number(ok)
        + " ok, "
        + (refused == 0 ? "" : Phrases.number(refused) + " refused, ")
        + Phrases.number(fail)
        + " fail, "
        + Phrases.number(info)
        + " unknown";
  }

  private static OptionalDouble share(long part, long all) {
    return all == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) part / all);
  }
}
