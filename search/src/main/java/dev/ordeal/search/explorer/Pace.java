package dev.ordeal.search.explorer;

import java.util.List;

/**
 * How fast things happen in the trials of an exploration; each trial draws from these.
 *
 * @param nodes sizes of the cluster
 * @param seconds time limits
 * @param rates operations in a second
 * @param timeoutMillis time-outs of clients
 * @param intervalMillis mean durations of faults and of the pauses between them
 */
record Pace(
    List<Integer> nodes,
    List<Integer> seconds,
    List<Integer> rates,
    List<Integer> timeoutMillis,
    List<Integer> intervalMillis) {

  /** For models of nodes: they elect a leader in a fraction of a second. */
  static final Pace MODELS =
      new Pace(
          List.of(3, 3, 4, 5, 5, 7),
          List.of(3, 5, 8, 12),
          List.of(20, 50, 100, 200),
          List.of(200, 500, 1_000, 2_000),
          List.of(100, 300, 700, 1_000, 1_500, 2_500));

  /**
   * For whole programs: they need seconds for an election. An operation costs a thousand times as
   * much to simulate as a pause, so there are fewer.
   */
  static final Pace PROGRAMS =
      new Pace(
          List.of(3, 5, 5, 5),
          List.of(30, 45, 60),
          List.of(5, 10, 20, 40),
          List.of(500, 1_000, 2_000, 5_000),
          List.of(1_000, 1_500, 2_500, 4_000, 6_000));

  /**
   * For programs that speak over standard input and output. They are cheap to simulate, and many of
   * them resend a lost message after a second.
   */
  static final Pace MESSAGES =
      new Pace(
          List.of(2, 3, 3, 5),
          List.of(5, 10, 15),
          List.of(5, 10, 20, 40),
          List.of(1_000, 2_000, 5_000),
          List.of(1_000, 2_000, 4_000));
}
