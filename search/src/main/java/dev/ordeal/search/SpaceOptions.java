package dev.ordeal.search;

import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.compose.ServiceRoles;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.kubernetes.KubernetesTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.runner.FittingWorkloads;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.targetapi.stdio.StdioTarget;
import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Nearest;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The options of {@code explore} that choose a space, without settings and nodes. */
public record SpaceOptions(
    String target,
    Optional<String> node,
    Optional<String> workload,
    String nemesis,
    Optional<String> plant,
    Optional<String> compose,
    Optional<String> services) {
  /**
   * A scenario must also work in another checkout, so files below the present folder get relative
   * paths.
   */
  public SpaceOptions {
    compose =
        compose.map(files ->
            files.replaceAll("(?<=^|,)" + Pattern.quote(Path.of("").toAbsolutePath() + "/"), ""));
  }

  /** Returns the system under test without a planted bug. */
  public Target system(Registry registry) {
    Target named =
        node.map(program -> registry.target(StdioTarget.NAME).with(Map.of("node", program)))
            .orElseGet(() -> registry.target(target));
    if (compose.isEmpty() && services.isPresent()) {
      throw new IllegalArgumentException(
          "--services names services of a Compose file: give it with --compose");
    }
    return compose
        .map(files ->
            ComposeTarget.configured(
                named,
                Map.of(
                    DockerEnvironment.COMPOSE,
                    files,
                    DockerEnvironment.SERVICES,
                    services.orElse(""))))
        .orElse(named);
  }

  /** Returns the space of a stack on Docker. */
  public ExplorationSpace onDocker(
      Registry registry, HostAccess host, Map<String, String> settings) {
    if (host.context().isPresent()) {
      throw new IllegalArgumentException("--context needs --kubernetes with the manifests");
    }
    if (compose.isEmpty()
        || !target.equals(TestCommandsTarget.NAME)
        || Stream.of(node, workload, plant).anyMatch(Optional::isPresent)) {
      throw new IllegalArgumentException(
          "on Docker, a search judges a stack by its own tests: give --compose, and no target or workload; 'test --on docker' runs those");
    }
    return ofRealStack(
        registry,
        host,
        settings,
        List.of("jobs"),
        ofStack -> {
          ofStack.put(DockerEnvironment.COMPOSE, compose.get());
          ofStack.put(DockerEnvironment.SERVICES, services.orElse(""));
          return TrialSimulator.withRoles(ComposeTarget.onDocker(ofStack, host));
        });
  }

  /**
   * Returns the space of any stack that runs really.
   *
   * @param further the names of the settings that only its kind has
   * @param stack reads it with the settings that are not the workload's
   */
  private ExplorationSpace ofRealStack(
      Registry registry,
      HostAccess host,
      Map<String, String> settings,
      List<String> further,
      Function<Map<String, Object>, Target> stack) {
    if (!host.tests().isEmpty() && settings.containsKey(ComposeTarget.TESTS)) {
      throw new IllegalArgumentException(
          "give the tests either by --set tests or after --, not both");
    }
    Map<String, Object> ofStack = new TreeMap<>();
    Settings limits =
        new CommandWorkload().settings().with(CommandWorkload.TRAFFIC, TrafficMode.AUTO);
    List<String> names =
        Stream.of(
                List.of(ComposeTarget.TESTS),
                further,
                List.of(UpgradableTarget.UPGRADE_TO.name()),
                HostAccess.SETTINGS,
                limits.declared().stream().map(Setting::name).toList())
            .flatMap(List::stream)
            .toList();
    for (Map.Entry<String, String> each : settings.entrySet()) {
      if (limits.find(each.getKey()).isPresent()) {
        limits = limits.parse(each.getKey(), each.getValue());
      } else if (names.contains(each.getKey()) || StackSettings.isAction(each.getKey())) {
        ofStack.put(each.getKey(), each.getValue());
      } else {
        throw new IllegalArgumentException(
            Nearest.unknown(
                host.context().isPresent() ? "setting in a cluster" : "setting on Docker",
                each.getKey(),
                names));
      }
    }
    return ExplorationSpace.of(
        stack.apply(ofStack), new CommandWorkload(limits), registry.faults(), nemesis);
  }

  /**
   * Returns the space.
   *
   * @throws IllegalArgumentException with one line, if a name or value is invalid
   */
  public ExplorationSpace space(Registry registry, UnaryOperator<ExplorationSpace> settings) {
    return space(registry, Optional.empty(), Map.of(), Durations.LONGEST, settings);
  }

  /**
   * The same, with the date and the settings that the user has chosen, on which the services' roles
   * depend.
   */
  public ExplorationSpace space(
      Registry registry,
      Optional<String> date,
      Map<String, String> given,
      Duration startLimit,
      UnaryOperator<ExplorationSpace> settings) {
    given.keySet().stream()
        .filter(StackSettings::isAction)
        .findFirst()
        .ifPresent(name -> {
          throw new IllegalArgumentException(
              name + ": a fault of your own needs real containers: add --on docker");
        });
    Target system = system(registry);
    if (SimEnvironment.runsJavaPrograms(system)) {
      WorkerHost.require();
    }
    Map<String, Object> judges = new TreeMap<>(given);
    judges
        .keySet()
        .removeIf(name ->
            !name.equals(ComposeTarget.TESTS)
                && !name.equals("jobs")
                && !HostAccess.SETTINGS.contains(name));
    Target judged =
        compose.isPresent()
                && (judges.containsKey(ComposeTarget.TESTS)
                    || (!judges.isEmpty() && target.equals(TestCommandsTarget.NAME)))
            ? system.with(judges)
            : system;
    Target clean =
        ServiceRoles.withoutStart(judged)
            .orElseGet(() ->
                TrialSimulator.withRoles(
                    judged,
                    date.map(day -> Map.<String, Object>of(StartDate.SETTING, day))
                        .orElse(Map.of()),
                    startLimit));
    String name =
        workload.orElseGet(() -> ExplorationSpace.usualWorkload(clean, plant.orElse(null)));
    ExplorationSpace usual =
        ExplorationSpace.of(
            plant.map(clean::planted).orElse(clean),
            registry.workload(name),
            registry.faults(),
            nemesis);
    boolean strict = node.isPresent() && TransactionWorkloads.contains(usual.workload().name());
    ExplorationSpace space =
        settings.apply(
            strict ? usual.set("level", IsolationLevel.STRICT_SERIALIZABLE.word()) : usual);
    if (ChosenImage.name(space.target().settings()).isPresent() && compose.isEmpty()) {
      throw new IllegalArgumentException(
          "a simulated image needs a Compose file (--compose) or a target file; or use --set version");
    }
    Optional<String> refusal =
        FittingWorkloads.refusal(space.target(), space.workload()).or(space::actionRefusal);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    return date.map(day -> space.set("world.date", day)).orElseGet(space::dated);
  }

  /**
   * Returns the space of a search on Kubernetes.
   *
   * @param ports the values of {@code --port}
   * @throws IllegalArgumentException with one line, if an option or a manifest is refused
   */
  public ExplorationSpace onKubernetes(
      String files,
      List<String> ports,
      Registry registry,
      HostAccess host,
      Map<String, String> settings) {
    if (host.context().isEmpty()) {
      throw new IllegalArgumentException(
          "--kubernetes needs --context, since Ordeal never assumes the current one: 'kubectl config get-contexts' lists them");
    }
    if (!target.equals(TestCommandsTarget.NAME)
        || Stream.of(compose, node, workload, plant).anyMatch(Optional::isPresent)) {
      throw new IllegalArgumentException(
          "on Kubernetes, a search judges a stack by its own tests: give no Compose file, target or workload");
    }
    return ofRealStack(
        registry,
        host,
        settings,
        KubernetesTarget.furtherSettings(),
        own -> KubernetesTarget.of(files, ports, services.orElse(""), own, host));
  }
}
