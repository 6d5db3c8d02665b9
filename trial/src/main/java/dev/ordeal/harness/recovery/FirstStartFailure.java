package dev.ordeal.harness.recovery;

import dev.ordeal.harness.walk.WalkStep;

/**
 * A stack that has not started after a kill at its first start.
 *
 * @param problem the last error that Ordeal saw before it gave up
 */
public record FirstStartFailure(WalkStep.InterruptStart step, long killedNanos, String problem) {}
