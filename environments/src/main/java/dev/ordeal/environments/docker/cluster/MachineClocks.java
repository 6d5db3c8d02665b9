package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.ImpairmentEvidence;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How far the clocks of a trial's machines are apart. A probe carries the time of its sender, so
 * without this its travel time could not be measured on another machine.
 *
 * @param raw by receiver and sender, the difference between arrival and departure of the fastest
 *     probe, each by the clock of its own machine
 */
public record MachineClocks(Map<String, Map<String, Long>> raw) {
  /** The clocks of a single machine. */
  public static final MachineClocks SAME = new MachineClocks(Map.of());

  private static final int PROBES = 20;
  private static final int ATTEMPTS = 50;
  private static final int RETRY_MILLIS = 200;

  /**
   * Compares the clocks while no link has a fault.
   *
   * @throws EnvironmentException if nodes on different machines do not reach each other
   */
  static MachineClocks compare(Machines machines, ProbeSender probes) throws EnvironmentException {
    String missing = "";
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      ProbeSender.Round round = probes.send(PROBES, (from, to) -> true);
      ProbeSender.await(RETRY_MILLIS);
      Map<String, Map<String, Long>> raw = new LinkedHashMap<>();
      missing = "";
      for (String receiver : machines.nodes()) {
        ProbeSender.Arrived arrived = round.arrivedAt(receiver);
        Map<String, Long> fastest = new LinkedHashMap<>();
        for (String sender : machines.nodes()) {
          long nanos = arrived.fastestNanos(sender);
          fastest.put(sender, nanos);
          if (nanos == ImpairmentEvidence.NEVER && !sender.equals(receiver)) {
            missing =
                "%s and %s".formatted(machines.of(sender).name(), machines.of(receiver).name());
          }
        }
        raw.put(receiver, fastest);
      }
      if (missing.isEmpty()) {
        return new MachineClocks(raw);
      }
    }
    throw new EnvironmentException(
        "containers on %s do not reach each other: open the swarm's ports between these machines, TCP and UDP 7946 and UDP 4789"
            .formatted(missing));
  }

  /**
   * Returns how long a probe travelled.
   *
   * @param difference between arrival and departure, each by the clock of its own machine
   */
  long travelled(String sender, String receiver, long difference) {
    if (raw.isEmpty() || difference == ImpairmentEvidence.NEVER) {
      return difference;
    }
    // A probe takes about as long in one direction as in the other.
    long ahead = (raw.get(receiver).get(sender) - raw.get(sender).get(receiver)) / 2;
    return difference - ahead;
  }
}
