package dev.ordeal.harness.runner;

import dev.ordeal.harness.drive.LivenessFailure;

/**
 * The ways in which a cluster stops for good.
 *
 * @deprecated use {@link LivenessFailure}
 */
@Deprecated
public final class Standstill extends LivenessFailure {
  private Standstill() {}
}
