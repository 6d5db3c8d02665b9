package dev.ordeal.harness.target;

import dev.ordeal.report.NodeNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The services of a Compose file, with the clients of another target. Its nodes are called n1, n2
 * and so on, whatever their roles.
 */
public interface ServicesTarget extends JoiningTarget {
  /** Returns the target that supplies the clients of a target, which is usually the same one. */
  static Target clientsOf(Target target) {
    return TargetAbilities.of(target)
        .find(ServicesTarget.class)
        .map(ServicesTarget::clients)
        .orElse(target);
  }

  /**
   * A service whose containers are nodes.
   *
   * @param hasPeers whether other services are of its kind, as db2 is for db1
   * @param startsAtBoot whether Docker starts it after a reboot, whatever {@code depends_on} says
   */
  record Service(
      String name,
      List<String> nodes,
      boolean hasPeers,
      boolean startsAtBoot,
      boolean hasFixedAddress,
      List<String> dependencies,
      Set<String> restartedWith) {}

  /** Returns whether {@code --services} has chosen a service of a stack with ordinary tests. */
  static boolean getsFaults(Target target, Service service) {
    return TargetAbilities.of(target)
        .find(ServicesTarget.class)
        .filter(stack -> stack.servingNodes().containsAll(service.nodes()))
        .isPresent();
  }

  /** Returns the services that are nodes; none if the target is not a Compose file. */
  static List<Service> servicesOf(Target target) {
    return TargetAbilities.of(target)
        .find(ServicesTarget.class)
        .map(ServicesTarget::services)
        .orElse(List.of());
  }

  /** Returns the services that are nodes, and then the jobs, which have no nodes. */
  static List<Service> withJobs(Target target) {
    return TargetAbilities.of(target).find(ServicesTarget.class).stream()
        .flatMap(stack -> Stream.concat(stack.services().stream(), stack.jobServices().stream()))
        .toList();
  }

  /** Returns the nodes of one service. */
  static List<String> nodesOf(Target target, String service) {
    return servicesOf(target).stream()
        .filter(each -> each.name().equals(service))
        .flatMap(each -> each.nodes().stream())
        .toList();
  }

  /** Returns these nodes, and after them those that Compose restarts with their services. */
  static List<String> withRestarted(Target target, List<String> nodes) {
    List<Service> all = servicesOf(target);
    Stream<String> others =
        all.stream()
            .filter(each -> nodes.containsAll(each.nodes()))
            .flatMap(each -> each.restartedWith().stream())
            .flatMap(name -> all.stream().filter(each -> each.name().equals(name)))
            .flatMap(each -> each.nodes().stream());
    return Stream.concat(nodes.stream(), others).distinct().toList();
  }

  /** Returns what messages call the nodes of any target. */
  static NodeNames namesOf(Target target) {
    return TargetAbilities.of(target)
        .find(ServicesTarget.class)
        .map(ServicesTarget::shownNames)
        .orElse(NodeNames.NONE);
  }

  NodeNames shownNames();

  /** Returns whether each node is a service with pods, and so gets only a {@link PodFault}. */
  default boolean hasPods() {
    return false;
  }

  List<Service> services();

  /** Returns the {@link #jobs} as services without nodes. */
  List<Service> jobServices();

  Optional<TestSuite> suite();

  Target clients();

  /**
   * Returns the image that a new container gets on Docker, for each service that {@code upgrade-to}
   * is for.
   */
  Map<String, String> nextImages();

  /** Returns the nodes of each role. */
  List<List<String>> nodesOfRoles();

  /**
   * Returns the nodes that clients talk to; under ordinary tests, those that the table has rows
   * for.
   */
  List<String> servingNodes();

  /** Returns the services that must have ended before a trial begins. */
  List<String> jobs();

  /** Returns the ports on which a node serves clients; none if it has another role. */
  List<Port> clientPorts(String node);

  /** Returns the nodes of each service, and of each kind of service. */
  Map<String, List<String>> aims();
}
