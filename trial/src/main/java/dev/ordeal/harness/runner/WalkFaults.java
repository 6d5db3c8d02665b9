package dev.ordeal.harness.runner;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.drive.walk.FaultInjector;

/**
 * Takes nodes out and brings them back.
 *
 * @deprecated use {@link FaultInjector}
 */
@Deprecated
public final class WalkFaults extends FaultInjector {
  WalkFaults(RunningTrial trial) {
    super(trial);
  }
}
