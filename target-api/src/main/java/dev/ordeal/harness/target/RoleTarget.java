package dev.ordeal.harness.target;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A system whose nodes run different programs, such as a service and the ZooKeeper that it uses.
 * Each role is a target of its own, so a built-in one fits. A role finds the nodes of another by
 * {@link NodeView#dial}, with that role's names for ports. A fault can aim at a role: {@code
 * kill:shop}.
 */
public interface RoleTarget extends Target {

  /** Returns the roles. Clients talk to the nodes of the last one, through its target's client. */
  List<Role> roles();

  /**
   * Maps each name that a fault can aim at, a role or a node, to its nodes; empty for a target
   * without roles.
   */
  static Map<String, List<String>> aims(Target target) {
    Map<String, List<String>> aims = new LinkedHashMap<>();
    for (Role role : TargetAbilities.of(target).roles()) {
      aims.put(role.name(), role.nodeNames());
      role.nodeNames().forEach(node -> aims.put(node, List.of(node)));
    }
    TargetAbilities.of(target)
        .find(ServicesTarget.class)
        .map(ServicesTarget::aims)
        .ifPresent(aims::putAll);
    return aims;
  }

  /** Filters these nodes to the ones that clients talk to. */
  static List<String> servingClients(Target target, List<String> nodes) {
    Optional<ServicesTarget> services = TargetAbilities.of(target).find(ServicesTarget.class);
    if (services.isPresent()) {
      return nodes.stream().filter(services.get().servingNodes()::contains).toList();
    }

    List<Role> roles = TargetAbilities.of(target).roles();
    return roles.isEmpty()
        ? nodes
        : nodes.stream().filter(new Roles(roles).served().nodeNames()::contains).toList();
  }

  /** Returns the ports on which this node serves clients. */
  static List<Port> clientPorts(Target target, String node) {
    Optional<ServicesTarget> services = TargetAbilities.of(target).find(ServicesTarget.class);
    if (services.isPresent()) {
      return services.get().clientPorts(node);
    }

    List<Role> roles = TargetAbilities.of(target).roles();
    return roles.isEmpty()
        ? target.ports().stream().filter(port -> port.role() == Port.Role.CLIENT).toList()
        : new Roles(roles).clientPorts(node);
  }

  /** Returns the nodes of all roles; the argument is ignored. */
  @Override
  default List<String> nodeNames(int nodes) {
    return new Roles(this).nodes();
  }

  @Override
  default List<Port> ports() {
    return new Roles(this).ports();
  }

  /** All containers of a cluster have the same image, so roles do not run in them. */
  @Override
  default Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.LOCAL);
  }

  @Override
  default Launch launch(NodeView view) {
    Roles roles = new Roles(this);
    return roles.of(view.node()).target().launch(new RoleView(roles, view));
  }

  @Override
  default CompletionStage<Boolean> ready(ClientView view) {
    Roles roles = new Roles(this);
    return roles.of(view.node()).target().ready(roles.ofRole(view));
  }

  @Override
  default Duration startLimit() {
    return roles().stream()
        .map(role -> role.target().startLimit())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  @Override
  default CompletionStage<Map<String, String>> leaders(ClientView view) {
    Roles roles = new Roles(this);
    Role role = roles.of(view.node());
    return role.target().leaders(roles.ofRole(view)).thenApply(seen -> Roles.leaders(role, seen));
  }

  @Override
  default List<List<String>> groups(List<String> nodes) {
    return roles().stream()
        .flatMap(each -> each.target().groups(each.nodeNames()).stream())
        .toList();
  }

  @Override
  default Optional<String> refusal(Fault fault) {
    return roles().stream().flatMap(role -> role.target().refusal(fault).stream()).findFirst();
  }

  @Override
  default Optional<String> refusal(String workload) {
    return new Roles(this).served().target().refusal(workload);
  }

  @Override
  default Set<String> functions() {
    return new Roles(this).served().target().functions();
  }

  @Override
  default boolean storesAnyValue() {
    return new Roles(this).served().target().storesAnyValue();
  }

  @Override
  default Client client(int process, ClientView view) {
    Roles roles = new Roles(this);
    return roles.served().target().client(process, roles.ofRole(view));
  }

  @Override
  default Client executing(String workload, Client client) {
    return new Roles(this).served().target().executing(workload, client);
  }

  /** Lets each role's target examine the logs of its own nodes. */
  @Override
  default List<Violation> examine(Path logs) throws IOException {
    List<Violation> violations = new ArrayList<>();
    for (Role role : roles()) {
      violations.addAll(Roles.examine(role, logs));
    }
    return violations;
  }
}
