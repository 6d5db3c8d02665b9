package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.RealStack;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.report.NodeNames;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The manifests of a stack as a target. Each Deployment and StatefulSet is one node, however many
 * pods it has.
 */
public final class KubernetesTarget implements RealStack {
  /** Stands for the namespace of a copy, while there is none. */
  private static final String ANY_NAMESPACE = "ordeal-copy";

  /** Begins a value of {@code --share} that names a Secret, of which each copy gets its own. */
  static final String SECRET = "secret/";

  /** Reads the line {@code stack} of a scenario, if that names manifests. */
  public static Optional<Target> read(Map<String, Object> settings) {
    return Optional.of(settings)
        .filter(all -> all.containsKey(KubernetesSettings.FILES.name()))
        .map(all ->
            new KubernetesTarget(
                StackSettings.withActions(KubernetesSettings.NONE, all), HostAccess.NONE));
  }

  private final Settings settings;
  private final HostAccess host;
  private final ManifestFiles source;
  private final Isolation isolation;
  private final List<Manifest> objects;
  private final List<Workload> workloads = new ArrayList<>();
  private final List<ServicePort> ports;
  private final TestSuite suite;

  private KubernetesTarget(Settings settings, HostAccess host) {
    this.settings = settings;
    this.host = host;
    try {
      source =
          new ManifestFiles(
              files(),
              StackSettings.names(settings, KubernetesSettings.VALUES),
              host.context().map(ClusterFacts::new));
      isolation = isolation(ANY_NAMESPACE);
      // A scenario is first read without the options that allow it to share anything.
      objects = host.context().isPresent() ? isolation.checked().objects() : isolation.objects();
    } catch (ClusterException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    objects.stream()
        .filter(each ->
            each.is("Deployment", "StatefulSet") && each.json().at("/spec/replicas").asInt(1) > 0)
        .sorted(Comparator.comparing(Manifest::name))
        .forEach(each -> workloads.add(new Workload("n" + (workloads.size() + 1), each)));
    checkWorkloads();
    ports =
        StackSettings.names(settings, KubernetesSettings.PORTS).stream()
            .map(each -> ServicePort.read(each, objects))
            .toList();
    suite = KubernetesSettings.suite(settings, host, objects, names());
  }

  /** The settings that a search on Kubernetes has beside those of any stack. */
  public static List<String> furtherSettings() {
    return List.of(KubernetesSettings.VALUES.name(), KubernetesSettings.RELAY_IMAGE.name());
  }

  /**
   * Reads the manifests of a search.
   *
   * @param ports the values of {@code --port}
   * @param settings those of {@code --set} that concern the stack
   * @throws IllegalArgumentException with one line, if an option or a manifest is refused
   */
  public static KubernetesTarget of(
      String files,
      List<String> ports,
      String services,
      Map<String, Object> settings,
      HostAccess host) {
    Map<String, Object> own = new TreeMap<>(settings);
    // A scenario must also work in another checkout.
    own.put(
        KubernetesSettings.FILES.name(),
        files.replaceAll(
            "(?<=^|,)" + Pattern.quote(Path.of("").toAbsolutePath() + "/") + "(?=[^,])", ""));
    own.put(KubernetesSettings.PORTS.name(), String.join(",", ports));
    own.put(KubernetesSettings.SERVICES.name(), services);
    return create(StackSettings.withActions(KubernetesSettings.NONE, own), host);
  }

  private static KubernetesTarget create(Settings given, HostAccess host) {
    Settings own =
        host.tests().isEmpty() ? given : given.with(KubernetesSettings.TESTS, HostAccess.ON_HOST);
    return new KubernetesTarget(StackSettings.withoutHostCommands(own, host), host);
  }

  private Isolation isolation(String namespace) {
    List<String> shared = List.of(host.shared().orElse("").split(" *, *", -1));
    List<Manifest> all = new ArrayList<>(source.read(namespace));
    for (String name : shared) {
      if (name.startsWith(SECRET)) {
        source
            .cluster()
            .ifPresent(cluster -> all.add(cluster.secret(name.substring(SECRET.length()))));
      }
    }
    Isolation read =
        new Isolation(
            all,
            namespace,
            shared,
            source.leftOut(),
            (name, other) -> source.cluster().orElseThrow().mayExist(name, other));
    Stream.concat(all.stream(), read.objects().stream()).forEach(ManifestFiles::rememberSecrets);
    return read;
  }

  private List<String> names() {
    return workloads.stream().map(Workload::name).toList();
  }

  private void checkWorkloads() {
    if (workloads.isEmpty()) {
      throw new IllegalArgumentException(
          files() + " has no Deployment or StatefulSet with a replica");
    }
    for (Workload each : workloads) {
      if (Collections.frequency(names(), each.name()) > 1) {
        throw new IllegalArgumentException(
            "%s has two workloads named %s: give the folder of one variant only"
                .formatted(files(), each.name()));
      }
      if (each.manifest().containers().isEmpty()) {
        throw new IllegalArgumentException(each.manifest().podField("containers is missing"));
      }
    }
    StackSettings.names(settings, KubernetesSettings.SERVICES)
        .forEach(name -> KubernetesSettings.requireWorkload("--services", name, names()));
    if (upgradeTo().isPresent() && nextImages().isEmpty()) {
      throw new IllegalArgumentException(
          "upgrade-to: no container has a version of " + upgradeTo().get());
    }
  }

  /**
   * Reads and checks the files again, since a chart may use the name of its namespace. A test hook
   * may get a new random name each time, so it is given the name that it had at first.
   */
  List<Manifest> objectsFor(String namespace) {
    List<Manifest> all = isolation(namespace).checked().objects();
    Iterator<Manifest> first =
        objects.stream().filter(each -> each.phase() == Manifest.Phase.TEST).iterator();
    for (Manifest each : all) {
      if (each.phase() == Manifest.Phase.TEST && first.hasNext()) {
        each.json().withObjectProperty("metadata").put("name", first.next().name());
      }
    }
    return all;
  }

  /** Returns the hosts, namespaces and external Services that a copy may reach. */
  List<String> sharedPlaces() {
    return isolation.shared().stream()
        .filter(name -> !name.isEmpty() && !name.startsWith(SECRET))
        .toList();
  }

  Isolation isolation() {
    return isolation;
  }

  boolean isTest(Manifest manifest) {
    return manifest.is("Job", "CronJob", "Pod")
        && suite.checks().contains(new TestSuite.Command(manifest.name(), List.of()));
  }

  List<Workload> workloads() {
    return workloads;
  }

  Workload workloadOf(String node) {
    return workloads.stream().filter(each -> each.node().equals(node)).findFirst().orElseThrow();
  }

  List<ServicePort> servicePorts() {
    return ports;
  }

  boolean getsRequests(Workload workload) {
    return ports.stream().anyMatch(port -> port.leadsTo(workload, objects));
  }

  String relayImage() {
    return StackSettings.given(settings, KubernetesSettings.RELAY_IMAGE).orElse(Relay.IMAGE);
  }

  private Optional<String> upgradeTo() {
    return StackSettings.given(settings, UpgradableTarget.UPGRADE_TO);
  }

  @Override
  public Map<String, String> nextImages() {
    Map<String, String> next = new TreeMap<>();
    upgradeTo()
        .ifPresent(image ->
            servingNodes().stream()
                .map(this::workloadOf)
                .filter(each -> !each.containersWith(image).isEmpty())
                .forEach(each -> next.put(each.name(), image)));
    return next;
  }

  @Override
  public Optional<HostAccess> host() {
    return Optional.of(host);
  }

  @Override
  public KubernetesTarget with(HostAccess access) {
    return create(settings, access);
  }

  @Override
  public Target with(Settings chosen) {
    return create(chosen, host);
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public String files() {
    return settings.get(KubernetesSettings.FILES);
  }

  @Override
  public String place() {
    return "Kubernetes";
  }

  @Override
  public List<String> changes() {
    return isolation.changes();
  }

  /**
   * Manifests do not say who calls whom, but what gets no request of the tests is called by some.
   */
  @Override
  public int dependents(String service) {
    return workloads.stream().anyMatch(each -> each.name().equals(service) && getsRequests(each))
        ? 0
        : 1;
  }

  @Override
  public boolean hasRollingUpdate(String service) {
    return workloads.stream()
        .filter(each -> each.name().equals(service))
        .allMatch(Workload::hasRollingUpdate);
  }

  @Override
  public List<String> options() {
    return Stream.of(
            KubernetesSettings.FILES, KubernetesSettings.PORTS, KubernetesSettings.SERVICES)
        .map(Setting::name)
        .toList();
  }

  @Override
  public Optional<RealStack> withNewJobs(List<String> ended, Consumer<String> notes) {
    return Optional.empty();
  }

  @Override
  public Copies copies(boolean isAlone) {
    return new KubernetesCopies(this, host.context().orElseThrow());
  }

  @Override
  public boolean hasPods() {
    return true;
  }

  @Override
  public NodeNames shownNames() {
    return new NodeNames(
        workloads.stream().collect(Collectors.toMap(Workload::node, Workload::name)));
  }

  @Override
  public List<String> nodeNames(int ignored) {
    return workloads.stream().map(Workload::node).toList();
  }

  @Override
  public List<String> servingNodes() {
    List<String> chosen = StackSettings.names(settings, KubernetesSettings.SERVICES);
    return workloads.stream()
        .filter(each -> chosen.isEmpty() || chosen.contains(each.name()))
        .map(Workload::node)
        .toList();
  }

  @Override
  public List<Service> services() {
    return workloads.stream()
        .map(each ->
            new Service(
                each.name(),
                List.of(each.node()),
                /* hasPeers= */ false,
                /* startsAtBoot= */ false,
                /* hasFixedAddress= */ false,
                List.of(),
                Set.of()))
        .toList();
  }

  @Override
  public List<Service> jobServices() {
    return List.of();
  }

  @Override
  public List<String> jobs() {
    return objects.stream().filter(this::isTest).map(Manifest::name).toList();
  }

  @Override
  public Optional<TestSuite> suite() {
    return Optional.of(suite);
  }

  @Override
  public List<List<String>> nodesOfRoles() {
    return workloads.stream().map(each -> List.of(each.node())).toList();
  }

  @Override
  public Map<String, List<String>> aims() {
    return workloads.stream()
        .collect(Collectors.toMap(Workload::name, each -> List.of(each.node())));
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
  public String name() {
    return TestCommandsTarget.NAME;
  }

  @Override
  public String description() {
    return "the workloads of " + files();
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
  public Launch launch(NodeView view) {
    throw new IllegalStateException("manifests run only on Kubernetes");
  }
}
