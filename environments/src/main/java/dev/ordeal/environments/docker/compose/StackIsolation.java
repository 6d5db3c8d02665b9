package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets a trial's project apart from the user's containers, networks and data.
 *
 * @param ofMachine the subnets of this machine
 * @param ofEngine the subnets of the engine's networks
 * @param hasClients whether Ordeal's clients talk to a service
 */
record StackIsolation(
    String project, List<Subnet> ofMachine, List<Subnet> ofEngine, Predicate<String> hasClients) {

  /**
   * Rewrites a configuration, and returns the mounts that still need their copies.
   *
   * @throws EnvironmentException if it needs something of the user's that is not shared
   */
  MountIsolation apply(ComposeConfig config, Sharing sharing) throws EnvironmentException {
    KnownKeys.require(config);
    new ServiceIsolation(config, project, sharing)
        .apply(hasClients, ofMachine.stream().map(Subnet::address).toList());
    config.services().values().forEach(StackIsolation::boundLog);
    new NetworkIsolation(
            config, project, sharing, Stream.concat(ofEngine.stream(), ofMachine.stream()).toList())
        .apply();
    MountIsolation mounts = new MountIsolation(config, project, sharing);
    sharing.check();
    return mounts;
  }

  /** The engine's own logs have no bound, and could fill the user's disk. */
  private static void boundLog(ObjectNode service) {
    service
        .putObject("logging")
        .put("driver", "json-file")
        .putObject("options")
        .put("max-size", "100m")
        .put("max-file", "2");
  }
}
