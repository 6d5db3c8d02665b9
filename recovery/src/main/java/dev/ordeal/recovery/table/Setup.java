package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.OptionalInt;

/**
 * How the copies of a stack are run.
 *
 * @param copies their number, if it is not to follow from the machine
 */
public record Setup(RealStack stack, TrafficMode traffic, OptionalInt copies) {
  public boolean isAlone() {
    return copies.equals(OptionalInt.of(1));
  }

  public Setup alone() {
    return new Setup(stack, traffic, OptionalInt.of(1));
  }

  Setup with(TrafficMode mode) {
    return new Setup(stack, mode, copies);
  }

  Setup with(RealStack other) {
    return new Setup(other, traffic, copies);
  }
}
