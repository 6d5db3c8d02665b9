package dev.ordeal.harness.runner;

import dev.ordeal.nemesis.FaultInjection;
import java.util.List;

/**
 * Finds the victims of a fault.
 *
 * @deprecated use {@link dev.ordeal.harness.drive.Victims}
 */
@Deprecated
public final class Victims {
  private Victims() {}

  /** Returns the nodes that an injection hits. */
  public static List<String> of(FaultInjection injection) {
    return dev.ordeal.harness.drive.Victims.of(injection);
  }
}
