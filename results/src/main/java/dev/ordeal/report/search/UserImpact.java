package dev.ordeal.report.search;

import java.util.List;

/**
 * What the users of a stack saw around a fault. Times are milliseconds since that fault began.
 *
 * @param failingMillis for how long requests failed or hung in all
 * @param slices the requests by the time at which they were sent, without empty slices
 * @param marks the faults, their ends, and the restarts with which Ordeal tried to repair the stack
 */
public record UserImpact(
    Source source, long failingMillis, long sliceMillis, List<Slice> slices, List<Mark> marks) {
  /** What was counted. */
  public enum Source {
    REQUESTS,
    TEST_RUNS
  }

  /** The requests that were sent in one slice of time. */
  public record Slice(long fromMillis, int answered, int hung, int failed) {
    public int all() {
      return answered + hung + failed;
    }
  }

  /** Something that Ordeal did to the stack, such as {@code db is killed}. */
  public record Mark(long millis, String words) {}

  /** Returns the time for which requests failed or hung, rounded up. */
  public long failingSeconds() {
    return (failingMillis + 999) / 1_000;
  }

  /** Sums it up in a sentence. */
  public String words() {
    int all = slices.stream().mapToInt(Slice::all).sum();
    int bad = all - slices.stream().mapToInt(Slice::answered).sum();
    if (source == Source.TEST_RUNS) {
      return "%s of %s runs of the tests failed.".formatted(bad, all);
    }
    return bad == 0
        ? "All %s requests were answered as usual.".formatted(all)
        : "Requests failed or hung for %s s (%s of %s requests)."
            .formatted(failingSeconds(), bad, all);
  }
}
