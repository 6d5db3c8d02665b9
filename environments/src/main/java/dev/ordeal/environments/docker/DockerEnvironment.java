package dev.ordeal.environments.docker;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.Uninterrupted;
import dev.ordeal.environments.docker.cluster.ClusterLauncher;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.DockerLibrary;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.EngineAddress;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Images;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.docker.cluster.Machines;
import dev.ordeal.environments.docker.cluster.NodeAccess;
import dev.ordeal.environments.docker.cluster.Parallel;
import dev.ordeal.environments.docker.cluster.Swarm;
import dev.ordeal.environments.docker.compose.ComposeServices;
import dev.ordeal.environments.docker.compose.DockerLeftovers;
import dev.ordeal.environments.docker.compose.StackCopies;
import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.targetapi.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/**
 * Runs each node in a container, on the engine of this machine or on several that the user names;
 * see {@code docs/reference/faults.md}. The containers can also come from Compose. Thread-safe.
 */
public final class DockerEnvironment implements Environment {
  /** The setting that names the engines. */
  public static final String ENGINES = "engines";

  /** The setting that names a Compose file to start, or several, comma-separated. */
  public static final String COMPOSE = ComposeServices.COMPOSE;

  /** The setting that names a running Compose project to join. */
  public static final String PROJECT = ComposeServices.PROJECT;

  /** The setting that names the Compose services that are nodes; by default all are. */
  public static final String SERVICES = ComposeServices.SERVICES;

  /**
   * The setting that names what a trial of Compose may use and change, although it is the user's.
   */
  public static final String SHARE = ComposeServices.SHARE;

  private final List<NodeAccess.Route> routes;

  /** The engines that the user named; empty for the one of this machine. */
  private final List<EngineAddress> addresses;

  /** Empty if the environment creates the containers itself. */
  private final Optional<ComposeServices> compose;

  private final Optional<NodeEvents> events;
  private final Optional<StackCopies.Launch> copies;
  private List<Engine> engines;

  /** Creates the environment; it searches for an engine on first use. */
  public DockerEnvironment() {
    this(List.of(NodeAccess.Route.values()));
  }

  /** Creates an environment that reaches nodes by these routes only. */
  DockerEnvironment(List<NodeAccess.Route> routes) {
    this(routes, List.of(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  DockerEnvironment(Optional<NodeEvents> events, Optional<StackCopies.Launch> copies) {
    this(List.of(NodeAccess.Route.values()), List.of(), Optional.empty(), events, copies);
  }

  private DockerEnvironment(
      List<NodeAccess.Route> routes,
      List<EngineAddress> addresses,
      Optional<ComposeServices> compose,
      Optional<NodeEvents> events,
      Optional<StackCopies.Launch> copies) {
    this.copies = copies;
    this.events = events;
    this.compose = compose;
    this.routes = List.copyOf(routes);
    this.addresses = List.copyOf(addresses);
  }

  @Override
  public String name() {
    return "docker";
  }

  @Override
  public Map<String, Object> settings() {
    return addresses.isEmpty()
        ? compose.map(ComposeServices::settings).orElse(Map.of())
        : Map.of(
            ENGINES,
            addresses.stream().map(each -> each.uri().toString()).collect(Collectors.joining(",")));
  }

  @Override
  public DockerEnvironment with(Map<String, Object> settings) {
    if (settings.isEmpty()) {
      return this;
    }
    Map<String, Object> all = new TreeMap<>(settings());
    all.putAll(settings);
    if (all.keySet().equals(Set.of(ENGINES))) {
      return new DockerEnvironment(
          routes,
          EngineAddress.list(String.valueOf(all.get(ENGINES))),
          Optional.empty(),
          events,
          copies);
    }
    if (!ComposeServices.SETTINGS.containsAll(all.keySet())) {
      throw new IllegalArgumentException(
          "environment docker has either the setting '%s' or some of %s, found %s"
              .formatted(ENGINES, ComposeServices.SETTINGS, all.keySet()));
    }
    return new DockerEnvironment(
        routes, List.of(), Optional.of(new ComposeServices(all, copies)), events, copies);
  }

  @Override
  public OptionalInt nodes() {
    return compose.map(ComposeServices::nodes).orElse(OptionalInt.empty());
  }

  @Override
  public Set<Capability> capabilities() {
    return compose.isPresent() ? ComposeServices.CAPABILITIES : capabilities(addresses.size() > 1);
  }

  /** Returns what can be done to clusters on one or on several machines. */
  private static Set<Capability> capabilities(boolean severalMachines) {
    return severalMachines
        ? RealCluster.capabilitiesWith(Capability.LOSS, Capability.MACHINES)
        : RealCluster.capabilitiesWith(Capability.LOSS);
  }

  @Override
  public Optional<String> refusal(Target target) {
    return DockerLibrary.missing().or(() -> compose.flatMap(ComposeServices::refusal));
  }

  @Override
  public void check(Target target) throws EnvironmentException {
    DockerLibrary.require();
    boolean runsCommands = !Judge.of(target).hasClients();
    if (runsCommands && !settings().containsKey(COMPOSE)) {
      throw EnvironmentException.refusal(
          "test commands need services that Ordeal starts: use --compose");
    }
    if (compose.isEmpty() && !target.worlds().contains(NodeView.World.CONTAINER)) {
      throw EnvironmentException.refusal(
          "%s cannot run in containers: use --on local".formatted(target.name()));
    }
    if (ClusterLauncher.clientPorts(target).isEmpty() && !runsCommands) {
      throw new EnvironmentException(
          "%s has no client port, which every target needs".formatted(target.name()));
    }
    if (engines().size() > 1) {
      Swarm.check(engines());
    }
    if (compose.isPresent()) {
      compose.get().check();
    } else {
      Images.read(image(target));
    }
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan) throws EnvironmentException {
    return launch(target, plan, LaunchProgress.NONE);
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan, LaunchProgress progress)
      throws EnvironmentException {
    check(target);
    if (compose.isPresent()) {
      return compose.get().launch(engines().get(0), target, plan, progress);
    }
    Machines machines = new Machines(engines(), plan.nodes());
    Labels labels = new Labels(plan.cluster(), HarnessId.own());
    requireUnusedName(machines, plan);
    Set<Capability> able = capabilities(machines.areSeveral());
    ExecutorService workers = Parallel.workers();
    try {
      return new ClusterLauncher(machines, workers, target, plan, labels, able)
          .deploy(routes, events, progress);
    } catch (EnvironmentException | RuntimeException e) {
      throw Uninterrupted.get(() -> {
        String why = reason(machines, plan, e);
        try {
          machines.clean(labels.ofTrial(), workers);
        } catch (EnvironmentException cleanupFailure) {
          why += "; " + cleanupFailure.getMessage() + "; '" + cleanCommand() + "' tries again";
          e.addSuppressed(cleanupFailure);
        }
        workers.shutdown();
        return new EnvironmentException(why, e);
      });
    }
  }

  @Override
  public List<Leftover> leftovers() throws EnvironmentException {
    List<Leftover> leftovers = new ArrayList<>();
    // The network is removed with the first engine, once no other uses it.
    for (int i = engines().size() - 1; i >= 0; i--) {
      leftovers.addAll(DockerLeftovers.find(engines().get(i)));
    }
    return leftovers;
  }

  /** Returns the target's image; a target explains in one line why it has none. */
  private static Image image(Target target) throws EnvironmentException {
    try {
      return target.image();
    } catch (RuntimeException e) {
      throw NodeLaunch.missingArtifact(target, e)
          .orElse(new EnvironmentException(EngineError.of(e), e));
    }
  }

  private String cleanCommand() {
    return addresses.isEmpty()
        ? Shell.ordeal("clean")
        : Shell.ordeal("clean", "--engines", settings().get(ENGINES));
  }

  private void requireUnusedName(Machines machines, ClusterPlan plan) throws EnvironmentException {
    Map<String, String> trial = Map.of(Labels.TRIAL, plan.cluster());
    if (machines.engines().stream()
        .anyMatch(engine -> !new DockerCleanup(engine.client()).containers(trial).isEmpty())) {
      throw new EnvironmentException(
          "containers of a trial named %s exist already: choose another name, or run '%s'"
              .formatted(plan.cluster(), cleanCommand()));
    }
  }

  private synchronized List<Engine> engines() throws EnvironmentException {
    if (engines == null) {
      DockerLibrary.require();
      List<Engine> found = new ArrayList<>();
      for (EngineAddress address : addresses) {
        found.add(address.connect());
      }
      engines = found.isEmpty() ? List.of(DockerEngine.find()) : List.copyOf(found);
    }
    return engines;
  }

  /** Explains a failed launch. If the engine is gone, that is the cause, whichever step failed. */
  static String reason(Machines machines, ClusterPlan plan, Exception failure) {
    try {
      machines.requireAnswers(DockerEngine.PATIENCE);
    } catch (EnvironmentException gone) {
      return "the engine was lost while %s was launched: %s"
          .formatted(plan.cluster(), gone.getMessage());
    }
    return failure instanceof EnvironmentException
        ? failure.getMessage()
        : "cannot launch " + plan.cluster() + ": " + EngineError.of(failure);
  }
}
