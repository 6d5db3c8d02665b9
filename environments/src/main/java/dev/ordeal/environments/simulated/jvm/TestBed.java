package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.net.HostPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What a test can do to its simulation besides faults. Call it between steps. */
public final class TestBed {

  /** The name of the host on which the test itself runs. */
  public static final String HOST = "test";

  /** The kind of failure of a run in which a thread spins. */
  public static final String SPIN = "spin";

  private final JvmDeployment deployment;
  private final StartedRoles roles;
  private final Host own;
  private Optional<String> setUpError = Optional.empty();

  TestBed(JvmDeployment deployment, StartedRoles roles, Host own) {
    this.deployment = deployment;
    this.roles = roles;
    this.own = own;
    HostPorts.of(own.network()).logRequests();
  }

  /**
   * Testcontainers must start no containers of its own, reuse none, and name images as it does
   * outside.
   */
  static Map<String, String> variables() {
    Map<String, String> variables = new TreeMap<>(System.getenv());
    variables
        .keySet()
        .retainAll(
            List.of("TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX", "TESTCONTAINERS_IMAGE_SUBSTITUTOR"));
    variables.put("TESTCONTAINERS_RYUK_DISABLED", "true");
    variables.put("TESTCONTAINERS_CHECKS_DISABLE", "true");
    variables.put("TESTCONTAINERS_REUSE_ENABLE", "false");
    return variables;
  }

  /** Returns the faults that a test can inject. */
  public static Set<Capability> capabilities() {
    Set<Capability> all = EnumSet.of(Capability.SHUTDOWN);
    all.addAll(JvmDeployment.capabilities());
    return all;
  }

  /** Runs code in a simulated thread, and gives it the classes of the test. */
  public void run(Consumer<ClassLoader> test) {
    own.run(
        HOST,
        () -> {
          Thread.currentThread().setContextClassLoader(roles.classes());
          test.accept(roles.classes());
        });
  }

  /** Returns what the threads of the test do, as {@code jstack} shows it. */
  public String threads() {
    return own.threadDump();
  }

  /** Returns the same of a node. */
  public String threads(String node) {
    return deployment.host(node).threadDump();
  }

  /**
   * Starts the nodes of a role.
   *
   * @throws IllegalArgumentException with one line, if a name is taken or they cannot be simulated
   */
  public void start(Role role) {
    create(role);
    for (String node : role.nodeNames()) {
      // So a program can be given the address that Testcontainers gives the test.
      ports(node).mapLike(ports(HOST));
      deployment.machine(node).start();
    }
  }

  /** Returns the nodes that the test has created. */
  public List<String> nodes() {
    return deployment.cluster().nodes();
  }

  public boolean hasHost(String name) {
    return name.equals(HOST) || nodes().contains(name);
  }

  /** Returns the handle of a node that runs an image, or that will. */
  public ContainerNode container(String node) {
    return new ContainerNode(deployment, own, node);
  }

  /** Lets the trial end without a verdict, since this machine lacks what the test needs. */
  public void failSetUp(String why) {
    setUpError = setUpError.or(() -> Optional.of(why));
  }

  Optional<String> setUpError() {
    return setUpError;
  }

  /** Does work that must leave no trace in the simulation. */
  public <T, E extends Exception> T outside(Host.Loading<T, E> work) throws E {
    return deployment.simulation().outside(work);
  }

  /** Adds the nodes of a role like {@link #start}, but starts none. */
  public void create(Role role) {
    for (String node : role.nodeNames()) {
      if (hasHost(node)) {
        throw new IllegalArgumentException(
            "there is a host " + node + " already: choose another name");
      }
    }
    roles.roles().add(role);
    try {
      deployment.add(roles, role.nodeNames());
      role.nodeNames().forEach(node -> deployment.machine(node).logLastExceptions());
      role.nodeNames().forEach(node -> ports(node).logRequests());
      Optional<Server> server = TargetAbilities.of(role.target()).find(Server.class);
      if (server.filter(Server::keepsWrites).isPresent()) {
        role.nodeNames().forEach(node -> deployment.machine(node).keepWrites());
      }
      if (server.filter(Server::probesClients).isPresent()) {
        role.nodeNames().forEach(node -> deployment.host(node).network().probeClients());
      }
      if (server.filter(Server::isProbedByClients).isPresent()) {
        role.nodeNames().forEach(node -> deployment.host(node).network().letClientsProbe());
      }
    } catch (EnvironmentException e) {
      throw new IllegalArgumentException(role.name() + " cannot start: " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Puts on disk what the first start of an installed server has set up, as if that were long ago.
   */
  public void settle(Role role) {
    if (role.target().settings().declared().contains(InstalledTarget.FOLDER)) {
      role.nodeNames().forEach(node -> deployment.machine(node).syncDisk());
    }
  }

  /** Describes the first thread that has spun, which is no failure of its own from now on. */
  public Optional<String> excuseSpin() {
    Optional<String> spin =
        deployment.violations().stream()
            .filter(ProgramDefects::isSpin)
            .map(each -> each.violation().observed())
            .findFirst();
    deployment.excuseSpins();
    return spin;
  }

  /**
   * Lets a node crash whose main method threw before its port was open, as a health check would.
   */
  public void endFailedStart(String node, Role role) {
    Host host = deployment.host(node);
    if (RoleTarget.clientPorts(role.target(), node).stream()
        .anyMatch(port -> !host.network().listens(port.number()))) {
      host.endIfMainFailed();
    }
  }

  /** Notes that the test fails because of a node, so that its run helps to examine that node. */
  public void suspect(String node) {
    deployment.suspect(node);
  }

  /** Returns the nodes whose process has ended by itself with an error. */
  public List<String> crashed() {
    return deployment.exited().stream()
        .filter(node -> deployment.machine(node).hasCrashed())
        .toList();
  }

  /** Returns the mapped ports and the requests of a node, or of the test. */
  public HostPorts ports(String host) {
    return HostPorts.of((host.equals(HOST) ? own : deployment.host(host)).network());
  }

  /** Resets all connections of a node, and returns how many there were. */
  public int resetConnections(String node) {
    return deployment.resetConnections(node);
  }

  /** Turns the back-off of a node's TCP off for good. */
  public void endBackOff(String node) {
    HostNetwork network = deployment.host(node).network();
    network.retransmit();
    network.setBackOff(false);
  }

  /** Returns whether a node has a connection to another host. */
  public boolean hasConnections(String node) {
    return deployment.hasConnections(node);
  }

  /** Returns whether a node had traffic with another node after this time of the loop. */
  public boolean hasTrafficAfter(long nanos, String node) {
    HostNetwork network = deployment.host(node).network();
    return nodes().stream()
        .filter(other -> !other.equals(node))
        .anyMatch(other -> network.hasTrafficAfter(nanos, deployment.host(other).network()));
  }

  /** Returns whether any node has sent UDP. */
  public boolean hasDatagrams() {
    return nodes().stream().anyMatch(node -> deployment.host(node).network().hasSentDatagrams());
  }

  /** Sets a node's time of day ahead, or back; its monotonic clock stays. */
  public void shiftClock(String node, long nanos) {
    deployment.machine(node).shiftWallClock(nanos);
  }

  /** Returns what the programs have asserted through the Antithesis SDK so far. */
  public SdkAssertions assertions() {
    return deployment.assertions();
  }

  /** Returns the day that the certificates of its containers need, if it began too early. */
  public Optional<LocalDate> laterDate() {
    return deployment.laterCertificateOfTest().map(NewCertificate::firstDay);
  }
}
