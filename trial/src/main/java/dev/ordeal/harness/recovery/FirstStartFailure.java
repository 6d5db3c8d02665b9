package dev.ordeal.harness.recovery;

import dev.ordeal.harness.walk.WalkStep;

/**
 * A stack that has not started after a kill at its first start.
 *
 * @param problem what was still wrong when the wait ended
 */
public record FirstStartFailure(WalkStep.InterruptStart step, long killedNanos, String problem) {}
