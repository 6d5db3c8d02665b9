package dev.ordeal.search;

import dev.ordeal.environments.RealStack;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.check.MadeUpStack;
import dev.ordeal.report.NodeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The services and tests of a {@link MadeUpStack}. Reading a Compose file would need Docker. */
record MadeUpTarget(List<Service> services, Optional<TestSuite> suite) implements RealStack {
  static MadeUpTarget of(MadeUpStack stack) {
    List<Service> services = new ArrayList<>();
    for (String name :
        stack.trait().isOfShop() || stack.trait().isOfOffice()
            ? List.of("api", "db", "worker")
            : List.of("api", "db", "cache").subList(0, stack.hasCache() ? 3 : 2)) {
      List<String> dependencies =
          stack.hasFirstStart() && name.equals("api") ? List.of("db") : List.of();
      services.add(
          new Service(
              name,
              name.equals("worker") && stack.trait().hasTwoWorkers()
                  ? List.of("n3", "n4")
                  : List.of("n" + (services.size() + 1)),
              false,
              true,
              false,
              dependencies,
              Set.of()));
    }
    TestSuite.Items items =
        new TestSuite.Items(
            new TestSuite.Command("api", List.of("write")),
            new TestSuite.Command("api", List.of("list")),
            true);
    return new MadeUpTarget(
        services,
        Optional.of(
            new TestSuite(
                    List.of(new TestSuite.OnHost(List.of("true"))),
                    Optional.empty(),
                    false,
                    "your command on this machine judges recovery")
                .with(Optional.empty(), Optional.of(items).filter(any -> stack.hasItems()))
                .withActions(
                    new TreeMap<>(
                        stack.trait().isOfShop()
                            ? Map.of(
                                "switchover", new TestSuite.Command("db", List.of("switchover")))
                            : Map.of()))));
  }

  @Override
  public int dependents(String service) {
    return (int) services.stream().filter(each -> each.dependencies().contains(service)).count();
  }

  @Override
  public NodeNames shownNames() {
    return new NodeNames(
        services.stream().collect(Collectors.toMap(each -> each.nodes().get(0), Service::name)));
  }

  @Override
  public List<List<String>> nodesOfRoles() {
    return services.stream().map(Service::nodes).toList();
  }

  @Override
  public List<String> servingNodes() {
    return services.stream().flatMap(each -> each.nodes().stream()).toList();
  }

  @Override
  public List<String> nodeNames(int ignored) {
    return servingNodes();
  }

  @Override
  public Map<String, List<String>> aims() {
    return services.stream().collect(Collectors.toMap(Service::name, Service::nodes));
  }

  @Override
  public Optional<HostAccess> host() {
    return Optional.of(HostAccess.NONE);
  }

  @Override
  public RealStack with(HostAccess host) {
    return this;
  }

  @Override
  public String files() {
    return "made-up.yml";
  }

  @Override
  public String place() {
    return "paper";
  }

  @Override
  public String name() {
    return TestCommandsTarget.NAME;
  }

  @Override
  public String description() {
    return files();
  }

  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public List<String> options() {
    return List.of();
  }

  @Override
  public List<String> jobs() {
    return List.of();
  }

  @Override
  public List<Service> jobServices() {
    return List.of();
  }

  @Override
  public Optional<RealStack> withNewJobs(List<String> ended, Consumer<String> notes) {
    return Optional.empty();
  }

  @Override
  public Map<String, String> nextImages() {
    return Map.of();
  }

  @Override
  public Target clients() {
    return new TestCommandsTarget();
  }

  @Override
  public Target joining() {
    return this;
  }

  @Override
  public Set<String> functions() {
    return clients().functions();
  }

  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public List<Port> clientPorts(String node) {
    return List.of();
  }

  @Override
  public Copies copies(boolean isAlone) {
    throw new UnsupportedOperationException("its search has the copies");
  }

  @Override
  public Launch launch(NodeView view) {
    throw new UnsupportedOperationException("it has no programs");
  }
}
