package dev.ordeal.report.search;

import java.util.List;

/**
 * A request of the tests, and what has happened when a copy of it overlapped them.
 *
 * @param tried how many overlaps have a verdict
 * @param leftOut how many have none, for lack of time or since their call did not come
 */
public record OverlapRow(String request, long tried, long leftOut, List<Finding> findings) {
  /** The title of a failure or warning, or why an overlap is unclear. */
  public record Finding(CallRow.State state, String words) {}

  OverlapRow plus(OverlapRow other) {
    return new OverlapRow(
        request,
        tried + other.tried,
        leftOut + other.leftOut,
        Tried.both(findings, other.findings));
  }
}
