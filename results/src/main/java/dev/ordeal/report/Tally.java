package dev.ordeal.report;

import java.util.OptionalDouble;

/**
 * The number of operations that clients invoked in a period, by their completion.
 *
 * @deprecated use {@link OperationCounts}
 */
@Deprecated
public interface Tally {

  /** Returns the number of successful operations. */
  long ok();

  /** Returns the number of operations that the present state did not allow. */
  long casMismatch();

  /** Returns the number of operations that failed for any other reason. */
  long fail();

  /** Returns the number of operations with an unknown outcome. */
  long info();

  /** Returns the length of the period. */
  long nanos();

  /** Returns the number of all operations. */
  long operations();

  /** Returns the share of successful operations. */
  OptionalDouble okRate();

  /** Returns the share of answered operations. */
  OptionalDouble answeredRate();

  /** Returns the successful operations per second. */
  OptionalDouble okPerSecond();
}
