package dev.ordeal.harness.explore;

import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.workload.RegisterWorkload;
import java.util.List;

/**
 * The target and the faults that an exploration of the register workload draws from.
 *
 * @deprecated use {@link ExplorationSpace}
 */
@Deprecated
public record Choices(Target target, List<String> faults) {

  /** Copies the list. */
  public Choices {
    faults = List.copyOf(faults);
  }

  /** Returns the choices among {@code all} faults, {@code none}, or those named as for a trial. */
  public static Choices of(Target target, String nemesis) {
    return new Choices(
        target,
        ExplorationSpace.of(target, new RegisterWorkload(), Faults.BUILT_IN, nemesis).faults());
  }

  ExplorationSpace space() {
    String nemesis = faults.isEmpty() ? "none" : String.join(",", faults);
    return new ExplorationSpace(target, new RegisterWorkload(), Faults.BUILT_IN, nemesis, faults);
  }
}
