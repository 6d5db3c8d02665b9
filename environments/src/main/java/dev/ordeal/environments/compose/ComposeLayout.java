package dev.ordeal.environments.compose;

import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.report.NodeNames;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part that each container has in a trial.
 *
 * @param nodes by their names n1, n2 and so on
 * @param others the containers that faults spare, by their own names
 * @param serving the nodes that clients talk to; under ordinary tests, those that get faults
 * @param jobs the services that end by themselves
 */
public record ComposeLayout(
    Map<String, Replica> nodes,
    Map<String, Replica> others,
    List<String> serving,
    List<String> jobs) {
  static ComposeLayout of(Stack stack, Settings settings) {
    List<String> all = stack.names();
    for (Setting<String> setting :
        List.of(ComposeSettings.NODES, ComposeSettings.SERVING, ComposeSettings.JOBS)) {
      for (String service : StackSettings.names(settings, setting)) {
        stack.service(service, settings.get(ComposeSettings.FILES));
      }
    }
    List<String> jobs =
        Stream.concat(
                stack.jobs().stream(), StackSettings.names(settings, ComposeSettings.JOBS).stream())
            .distinct()
            .toList();
    List<String> chosen = StackSettings.names(settings, ComposeSettings.NODES);
    Map<String, Replica> nodes = new LinkedHashMap<>();
    for (String service : chosen.isEmpty() ? all : chosen) {
      if (!jobs.contains(service)) {
        stack.replicas().stream()
            .filter(replica -> replica.service().name().equals(service))
            .forEach(replica -> nodes.put("n" + (nodes.size() + 1), replica));
      } else if (!chosen.isEmpty()) {
        throw new IllegalArgumentException(
            "service " + service + " ends by itself, so it is no node: leave it out of --services");
      }
    }
    Map<String, Replica> others = new LinkedHashMap<>();
    stack.replicas().stream()
        .filter(replica -> !nodes.containsValue(replica))
        .forEach(replica -> others.put(replica.name(), replica));
    List<String> asked = StackSettings.names(settings, ComposeSettings.SERVING);
    List<String> serving =
        nodes.keySet().stream()
            .filter(node -> asked.isEmpty() || asked.contains(nodes.get(node).service().name()))
            .toList();
    if (serving.isEmpty()) {
      throw new IllegalArgumentException(
          "clients have no node to talk to: name one of the services in client-services with --services too");
    }
    return new ComposeLayout(nodes, others, serving, jobs);
  }

  /** Returns all containers by the names of their hosts, nodes first. */
  public Map<String, Replica> all() {
    Map<String, Replica> all = new LinkedHashMap<>(nodes);
    all.putAll(others);
    return all;
  }

  /** Groups some nodes by a name of their services. */
  Map<String, List<String>> group(Collection<String> some, Function<ComposeService, String> name) {
    return some.stream()
        .collect(
            Collectors.groupingBy(
                node -> name.apply(nodes.get(node).service()),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  List<String> servicesOf(Collection<String> some) {
    return List.copyOf(group(some, ComposeService::name).keySet());
  }

  NodeNames names() {
    Map<String, String> names = new LinkedHashMap<>();
    nodes.forEach((node, replica) -> names.put(node, shortName(replica)));
    return new NodeNames(names);
  }

  /** Says which container each node is. */
  String inWords(boolean hasNumbers, boolean hasTests) {
    List<String> hit = hasTests ? serving : List.copyOf(nodes.keySet());
    String spared =
        all().entrySet().stream()
            .filter(each -> !hit.contains(each.getKey()))
            .map(each -> shortName(each.getValue()))
            .collect(Collectors.joining(", "));
    return (hasNumbers ? "" : "faults hit ")
        + (hasNumbers ? nodes.keySet() : hit)
            .stream()
                .map(node -> (hasNumbers ? node + " is " : "") + shortName(nodes.get(node)))
                .collect(Collectors.joining(", "))
        + (serving.size() < hit.size() ? "; clients talk to " + String.join(", ", serving) : "")
        + (spared.isEmpty() ? "" : "; faults spare " + spared);
  }

  private static String shortName(Replica replica) {
    return replica.service().replicas() == 1 ? replica.service().name() : replica.name();
  }
}
