package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.model.ExposedPort;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.ClusterLauncher;
import dev.ordeal.harness.target.NodePortsTarget;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.workload.settings.Nearest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports on which borrowed containers accept clients. */
final class NodePorts {
  private final List<Port> usual;
  private final List<String> serving;

  /** The number of the first port, by node. */
  private final Map<String, Integer> first = new HashMap<>();

  /** Refuses a target file that gives a port to something that is not a node. */
  NodePorts(Target target, List<Loan> loans) throws EnvironmentException {
    usual = ClusterLauncher.clientPorts(target);
    serving = RoleTarget.servingClients(target, loans.stream().map(Loan::node).toList());
    Map<String, Integer> given =
        TargetAbilities.of(target)
            .find(NodePortsTarget.class)
            .map(NodePortsTarget::nodePorts)
            .orElse(Map.of());
    Set<String> services = loans.stream().map(Loan::service).collect(Collectors.toSet());
    Set<String> known = new TreeSet<>(services);
    for (Loan loan : loans) {
      // A service may have the name of another node; the name then means the service.
      boolean byNode = given.containsKey(loan.node()) && !services.contains(loan.node());
      if (!usual.isEmpty()) {
        first.put(
            loan.node(),
            given.getOrDefault(byNode ? loan.node() : loan.service(), usual.get(0).number()));
      }
      known.add(loan.node());
    }
    for (String name : given.keySet()) {
      if (!known.contains(name)) {
        throw EnvironmentException.refusal(
            target.name() + ", 'ports': " + Nearest.unknown("node", name, List.copyOf(known)));
      }
    }
  }

  int number(String node, Port port) {
    return port.equals(usual.get(0)) ? first.get(node) : port.number();
  }

  /** Returns none for a node that clients do not talk to. */
  List<Integer> of(String node) {
    return !serving.contains(node)
        ? List.of()
        : usual.stream().map(port -> number(node, port)).toList();
  }

  /** Returns the ports that a container's image or service declares. */
  static List<Integer> exposed(Loan loan) {
    return Stream.ofNullable(loan.inspect().getConfig().getExposedPorts())
        .flatMap(Stream::of)
        .map(ExposedPort::getPort)
        .distinct()
        .sorted()
        .toList();
  }
}
