package dev.ordeal.environments.compose;

import dev.ordeal.environments.simulated.container.ContainerSetting;
import dev.ordeal.environments.simulated.container.SettingsCheck;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.environments.stack.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Holds a Compose file against the table of {@link ContainerSetting}. */
final class ComposeKeys {
  private static final Pattern SECTION =
      Pattern.compile("version|name|include|services|models|networks|volumes|configs|secrets|x-.*");

  private final JsonNode config;
  private final SettingsCheck check = new SettingsCheck(ContainerSetting.Format.COMPOSE);

  private ComposeKeys(JsonNode config) {
    this.config = config;
  }

  /**
   * Refuses all services that cannot be simulated at once, or returns notes on what differs from
   * Docker.
   */
  static List<String> check(JsonNode config) {
    for (String key : ComposeValues.entries(config).keySet()) {
      if (!SECTION.matcher(key).matches()) {
        throw new NotSimulatedException(List.of(), "it has the section '" + key + "'");
      }
    }
    ComposeKeys keys = new ComposeKeys(config);
    Map<String, String> refusals = new TreeMap<>();
    ComposeValues.entries(config.path("services"))
        .forEach((name, service) -> {
          try {
            keys.checkService(new ComposeService(name, service));
          } catch (NotSimulatedException e) {
            refusals.put(name, e.getMessage());
          }
        });
    if (!refusals.isEmpty()) {
      boolean leavesNothing = refusals.size() == config.path("services").size();
      throw new NotSimulatedException(
          leavesNothing ? List.of() : List.copyOf(refusals.keySet()),
          refusals.values().stream().distinct().collect(Collectors.joining(", ")));
    }
    return keys.check.notes();
  }

  private void checkService(ComposeService service) {
    if (service.replicas() == 0) {
      return;
    }
    ObjectNode keys = (ObjectNode) service.keys().deepCopy();
    keys.putArray("volumes").addAll(service.volumes().stream().map(VolumeMount::keys).toList());
    List<String> refused = new ArrayList<>(check.ofContainer(keys));
    Set<String> networks = ComposeNetworks.networks(service).keySet();
    networks.forEach(name -> refused.addAll(checkDefinition("networks", name)));
    for (String section : List.of("volumes", "configs", "secrets")) {
      keys.path(section)
          .forEach(entry ->
              refused.addAll(
                  checkDefinition(section, entry.path("source").asString(entry.asString("")))));
    }
    if (!refused.isEmpty()) {
      throw new NotSimulatedException(service.name(), "'" + String.join("' and '", refused) + "'");
    }
    if (networks.size() > 1) {
      check.note(ContainerSetting.INTERFACES, "several networks");
    }
    check.ofMounts(new ComposeMounts(config).of(new Replica(service, 1), any -> List.of()));
  }

  private List<String> checkDefinition(String section, String name) {
    return check.ofDefinition(section, name, config.path(section).path(name));
  }
}
