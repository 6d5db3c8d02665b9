package dev.ordeal.junit.docker;

import dev.ordeal.environments.simulated.container.ContainerSetting;
import dev.ordeal.environments.simulated.container.SettingsCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers the calls about networks. The name of a network is its id too. */
final class NetworkCalls {
  /** The networks that exist, each with the notes on how it differs from Docker's. */
  private final Map<String, List<String>> networks =
      new TreeMap<>(Map.of(ContainerRequest.BRIDGE, List.of(), "none", List.of()));

  private final Supplier<Stream<TestContainer>> containers;

  NetworkCalls(Supplier<Stream<TestContainer>> containers) {
    this.containers = containers;
  }

  EngineResponse create(JsonNode settings) throws Unsupported {
    String name = settings.path("Name").asString("");
    SettingsCheck check = new SettingsCheck(ContainerSetting.Format.ENGINE);
    List<String> refused = check.ofDefinition("networks", name, settings);
    if (!refused.isEmpty()) {
      throw new Unsupported("The setting " + String.join(" and ", refused));
    }
    if (networks.containsKey(name)) {
      return EngineResponse.error(409, "network with name " + name + " already exists");
    }
    networks.put(name, check.notes());
    return EngineResponse.of(EngineResponse.object().put("Id", name));
  }

  /** Returns the notes for a container that joins a network. */
  List<String> notes(String name) {
    return networks.getOrDefault(
        name,
        List.of(
            "the network "
                + name
                + " was not created in this run, so it has only the test's containers"));
  }

  EngineResponse inspect(String name) {
    ObjectNode network =
        EngineResponse.object().put("Id", name).put("Name", name).put("Driver", "bridge");
    ObjectNode members = network.putObject("Containers");
    running(name).forEach(each -> members.putObject(each.id()));
    return networks.containsKey(name) ? EngineResponse.of(network) : missing(name);
  }

  EngineResponse connect(String name, JsonNode request) throws Unsupported {
    if (request.path("EndpointConfig").hasNonNull("IPAMConfig")) {
      throw new Unsupported("A fixed address in a second network");
    }
    String reference = request.path("Container").asString("");
    Optional<TestContainer> container =
        containers.get().filter(each -> each.isCalled(reference)).findFirst();
    if (container.isEmpty()) {
      return SimulatedEngine.missing(reference);
    }
    if (!networks.containsKey(name)) {
      return missing(name);
    }
    container
        .get()
        .connect(
            name,
            request
                .at("/EndpointConfig/Aliases")
                .valueStream()
                .map(node -> node.asString(""))
                .toList());
    notes(name).forEach(container.get().node().linux()::note);
    return EngineResponse.DONE;
  }

  EngineResponse remove(String name) {
    if (running(name).findAny().isPresent()) {
      return EngineResponse.error(403, "network " + name + " has active endpoints");
    }
    return networks.remove(name) == null ? missing(name) : EngineResponse.DONE;
  }

  private Stream<TestContainer> running(String name) {
    return containers.get().filter(each -> each.isIn(name) && each.node().isRunning());
  }

  private static EngineResponse missing(String name) {
    return EngineResponse.error(404, "network " + name + " not found");
  }
}
