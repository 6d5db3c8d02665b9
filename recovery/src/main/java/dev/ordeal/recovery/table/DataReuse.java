package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.Baseline;
import dev.ordeal.runner.cells.RecoveryResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides whether copies begin from the data of the first, so that a costly start is paid once. */
final class DataReuse {
  /** A shorter start would cost more to stop, copy and repeat than all further copies save. */
  private static final long LONG_START_NANOS = 20_000_000_000L;

  /** A copy whose flows spare runs would find something while it is stopped and started again. */
  private static final long LONG_START_WITH_FLOWS_NANOS = 3 * LONG_START_NANOS;

  private enum State {
    UNDECIDED,
    TAKING,
    /** The next copy shows whether the data helps. */
    TRYING,
    USING,
    AFRESH
  }

  private final Consumer<Command> output;
  private State state = State.UNDECIDED;
  private Optional<Baseline> fresh = Optional.empty();
  private long freshNanos;

  DataReuse(Consumer<Command> output) {
    this.output = output;
  }

  /** Returns whether the first copy is being stopped, and must get no job. */
  boolean isTaking() {
    return state == State.TAKING;
  }

  boolean isInUse() {
    return state == State.TRYING || state == State.USING;
  }

  /** Returns how the copy started whose data was kept. No wait may be shorter than for that one. */
  Optional<Baseline> freshBaseline() {
    return fresh;
  }

  /** Hears that the first copy of a table has started, in this time since its launch. */
  void started(Setup setup, Baseline baseline, long nanos, boolean sparesRuns) {
    // The items of the first copy would count as doubled in all others.
    boolean hasItems = setup.stack().suite().flatMap(TestSuite::items).isPresent();
    if (state == State.UNDECIDED
        && nanos >= (sparesRuns ? LONG_START_WITH_FLOWS_NANOS : LONG_START_NANOS)
        && !hasItems
        && !setup.isAlone()) {
      state = State.TAKING;
      fresh = Optional.of(baseline);
      freshNanos = nanos;
      output.accept(new Command.KeepData());
    } else if (state == State.TRYING && 3 * nanos <= 2 * freshNanos) {
      state = State.USING;
      output.accept(
          new Command.Note(
              "further copies begin from the data of the first, and start in %s s instead of %s s"
                  .formatted(
                      Duration.ofNanos(nanos).toSeconds(),
                      Duration.ofNanos(freshNanos).toSeconds())));
    } else {
      state = State.AFRESH;
    }
  }

  void taken(RealStack.Keeping outcome) {
    state = outcome == RealStack.Keeping.KEPT ? State.TRYING : State.AFRESH;
  }

  /** Returns whether tests that have failed for this long on the kept data will never pass. */
  boolean isOverdue(long failingNanos) {
    return failingNanos > RecoveryResult.SLACK.toNanos() + freshNanos;
  }

  /** Starts all further copies afresh, and returns whether that is a change. */
  boolean giveUp() {
    boolean wasInUse = isInUse();
    if (wasInUse) {
      output.accept(
          new Command.Note(
              "each copy starts afresh, since the tests did not keep passing on the data of the first"));
      state = State.AFRESH;
    }
    return wasInUse;
  }
}
