package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes each network of a Compose file a new bridge of the trial's project.
 *
 * @param taken the subnets that a new bridge must not have
 */
record NetworkIsolation(ComposeConfig config, String project, Sharing sharing, List<Subnet> taken) {
  /** Call it after {@link ServiceIsolation}, which writes out who is in the default network. */
  void apply() throws EnvironmentException {
    Set<String> used = new TreeSet<>();
    config
        .services()
        .values()
        .forEach(each -> used.addAll(ComposeConfig.section(each, "networks").keySet()));
    ObjectNode networks = config.root().withObjectProperty("networks").retain(used);
    for (String key : used) {
      isolate(key, networks.withObjectProperty(key));
    }
  }

  /** Returns the external networks of a configuration that a copy gets empty ones for. */
  static List<String> replaced(ComposeConfig config, String project, List<String> shared) {
    return ComposeConfig.section(config.root(), "networks").entrySet().stream()
        .filter(each -> ComposeConfig.isExternal(each.getValue()))
        .map(each -> ComposeConfig.name(each.getKey(), each.getValue(), project))
        .filter(name -> !shared.contains(name))
        .toList();
  }

  private void isolate(String key, ObjectNode network) throws EnvironmentException {
    String name = ComposeConfig.name(key, network, project);
    if (sharing.allows(name)) {
      ComposeConfig.keep(network, project);
      return;
    }
    boolean hasFixedAddresses =
        config.services().values().stream()
            .map(service -> service.path("networks").path(key))
            .anyMatch(member -> member.has("ipv4_address") || member.has("ipv6_address"));
    if (ComposeConfig.isExternal(network)
        || !network.path("driver").asString("").matches("|bridge|overlay")) {
      if (hasFixedAddresses) {
        sharing.require(name, "services have fixed addresses in your network " + name);
      }
      network.remove("ipam");
    }
    for (JsonNode range : network.path("ipam").path("config")) {
      String subnet = range.path("subnet").asString("");
      Optional<Subnet> other =
          Subnet.parse(subnet, name)
              .flatMap(own -> taken.stream().filter(own::overlaps).findFirst());
      if (other.isPresent()) {
        if (hasFixedAddresses) {
          throw EnvironmentException.refusal(
              "network %s has fixed addresses in %s, which %s uses already: choose another subnet, or test a running project with --project"
                  .formatted(name, subnet, other.get().owner()));
        }
        network.remove("ipam");
      }
    }
    network.retain("ipam", "internal", "enable_ipv4", "enable_ipv6", "driver_opts");
    if (network.get("driver_opts") instanceof ObjectNode options) {
      options.retain("com.docker.network.driver.mtu");
    }
  }
}
