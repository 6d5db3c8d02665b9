package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.stack.Replica;
import dev.ordeal.simulator.LinuxHost;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Says where the processor time and the memory of containers matter, since the simulator counts
 * neither.
 */
record ServiceCosts(Map<String, Replica> replicas, Function<String, JvmMachine> machines) {
  /** A small Python or Node.js server needs a few thousand, and PostgreSQL even fewer. */
  private static final long CALLS_OF_HEAVY_START = 25_000;

  private LinuxHost on(String host) {
    return new LinuxHost(machines.apply(host).host());
  }

  private boolean isHeavy(String host) {
    return on(host).hostsJava() || on(host).callsAtStart() >= CALLS_OF_HEAVY_START;
  }

  private String service(String host) {
    return replicas.get(host).service().name();
  }

  Optional<String> slowest() {
    return replicas.keySet().stream()
        .filter(this::isHeavy)
        .max(
            Comparator.comparingLong(
                host -> on(host).hostsJava() ? Long.MAX_VALUE : on(host).callsAtStart()))
        .map(host -> service(host) + " has the heaviest start");
  }

  List<String> caveats(boolean isLong) {
    Set<String> all = new LinkedHashSet<>();
    for (String host : replicas.keySet()) {
      if (machines.apply(host).starts() > 1 && isHeavy(host)) {
        all.add(
            "Computing takes no simulated time: add the time that %s needs to start."
                .formatted(service(host)));
      }
      if (isLong && (on(host).hostsJava() || replicas.get(host).service().limitsMemory())) {
        all.add(
            "The memory of %s had no limit, so work that piled up there did no harm."
                .formatted(service(host)));
      }
    }
    return List.copyOf(all);
  }
}
