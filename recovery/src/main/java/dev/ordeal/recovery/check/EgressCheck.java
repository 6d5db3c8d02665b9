package dev.ordeal.recovery.check;

import dev.ordeal.environments.egress.Egress;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.Optional;

/**
 * Tells the way out of one copy when the stack works, and keeps a refused connection from being
 * blamed on the stack.
 */
final class EgressCheck {
  private final RunningCopy copy;
  private final Optional<Egress> egress;
  private boolean lastPassed;

  EgressCheck(RunningCopy copy) {
    this.copy = copy;
    egress = copy.containers().egress();
  }

  void runBegins() {
    if (!lastPassed && copy.faults().effective() == 0) {
      egress.ifPresent(Egress::beginRuns);
    }
  }

  void ran(Observation run) {
    lastPassed = run.isGood();
  }

  /** Hears that the tests are about to run for the first time, after any set-up. */
  void endSetup() {
    lastPassed = false;
  }

  /**
   * Hears that the tests have passed twice on the fresh copy, and returns what may be sent again.
   */
  TrafficMode started(TrafficMode asked) {
    egress.ifPresent(Egress::started);
    return egress.map(way -> asked.within(way.policy().state())).orElse(TrafficMode.OFF);
  }

  /**
   * Returns whether a connection was refused without which the stack has never been seen to work.
   */
  boolean hasNewRefusals() {
    return egress.filter(way -> !way.newRefusals().isEmpty()).isPresent();
  }

  /** Hears the result of a check, and names the refused connections unless it is a pass. */
  Optional<String> refusalsBeside(RecoveryResult result) {
    if (result.outcome().isPass()) {
      egress.ifPresent(Egress::passed);
    }
    return egress.flatMap(Egress::advice);
  }
}
