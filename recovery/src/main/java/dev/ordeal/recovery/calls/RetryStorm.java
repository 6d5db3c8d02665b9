package dev.ordeal.recovery.calls;

import dev.ordeal.report.search.CallFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A caller that has repeated a failing call without a pause.
 *
 * @param tries how often it has made the call for one request or job, while the call kept failing
 */
public record RetryStorm(int tries) {
  /** A client that retries at once still gives up after a few tries. */
  private static final int LEAST_TRIES = 20;

  /** The shortest pause that clients commonly make is a tenth of a second. */
  private static final long PAUSE_NANOS = 90_000_000L;

  /** A run must go on for this long after the failure, to tell retries from a steady poll. */
  public static final Duration CALM = Duration.ofSeconds(1);

  /**
   * Looks at a run in which a call has kept failing.
   *
   * @param usual how many such calls its request makes without a fault
   */
  public static Optional<RetryStorm> in(RecordedRun run, long usual) {
    long endNanos = run.hit().map(first -> first.nanos() + CallFault.FAILING.toNanos()).orElse(0L);
    List<Long> times =
        run.furtherTries().stream()
            .filter(each -> each.nanos() < endNanos)
            .collect(
                Collectors.groupingBy(
                    each -> each.call().cause(),
                    Collectors.mapping(RecordedRun.Hit::nanos, Collectors.toList())))
            .values()
            .stream()
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    // A busy machine stretches some of the gaps.
    long quick =
        IntStream.range(1, times.size())
            .filter(i -> times.get(i) - times.get(i - 1) < PAUSE_NANOS)
            .count();
    long later = run.furtherTries().stream().filter(each -> each.nanos() >= endNanos).count();
    RetryStorm storm = new RetryStorm(times.size() + 1);
    return Optional.of(storm)
        .filter(any -> times.size() >= LEAST_TRIES + 3 * usual && 4 * quick >= times.size())
        .filter(any -> 2 * (later - usual) < storm.perSecond());
  }

  public long perSecond() {
    return tries / CallFault.FAILING.toSeconds();
  }
}
