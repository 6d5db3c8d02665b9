package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.nemesis.Capability;
import java.util.List;
import java.util.Set;

/** Tries the packet rules that faults need, before a trial begins. */
public final class KernelCheck {
  /** An address that no node has; it is reserved for documentation. */
  private static final String NO_NODE = "192.0.2.1";

  /** A busy engine may not answer in time, so it is asked again. */
  private static final int ATTEMPTS = 3;

  private static final List<Need> NEEDS =
      List.of(
          new Need(Capability.PARTITION, "drop:1000000", "iptables"),
          new Need(Capability.LOSS, "drop:500000", "iptables with random matches (xt_statistic)"),
          new Need(Capability.DELAY, "delay:1000:0", "iptables with packet queues (NFQUEUE)"));

  private KernelCheck() {}

  private record Need(Capability fault, String rule, String feature) {}

  /**
   * Checks the kernel of one machine.
   *
   * @param network the network of any node on the machine, which must have no rules yet
   * @throws EnvironmentException if the kernel lacks a feature for a fault; the message names both
   */
  public static void require(Set<Capability> faults, Engine engine, NodeNetwork network)
      throws EnvironmentException {
    for (Need need : NEEDS) {
      if (faults.contains(need.fault)) {
        require(need, engine, network);
      }
    }
  }

  private static void require(Need need, Engine engine, NodeNetwork network)
      throws EnvironmentException {
    for (int attempt = 1; ; attempt++) {
      try {
        network.apply(List.of(NO_NODE + "=" + need.rule));
        network.apply(List.of());
        return;
      } catch (RuntimeException e) {
        if (attempt == ATTEMPTS) {
          throw new EnvironmentException(
              engine.named(
                  "the fault '%s' needs a kernel that supports %s in containers (%s). Use another host or --on sim."
                      .formatted(need.fault.word(), need.feature, EngineError.of(e))),
              e);
        }
      }
    }
  }
}
