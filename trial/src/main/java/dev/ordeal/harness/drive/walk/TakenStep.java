package dev.ordeal.harness.drive.walk;

import dev.ordeal.harness.walk.WalkStep;

/** A step, and when in the trial it began. */
public record TakenStep(WalkStep step, long atNanos) {}
