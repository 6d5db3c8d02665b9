package dev.ordeal.environments.compose;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.docker.compose.TestServices;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestSuite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which services are jobs, which are nodes and which serve clients, by what their
 * containers did.
 */
public record ServiceRoles(ComposeTarget target, List<ServiceState> states) {
  private static final Map<String, List<ServiceState>> SURVEYED = new ConcurrentHashMap<>();

  /**
   * Returns the target with the decision in its settings. A Compose file does not say who listens
   * on which port.
   *
   * @param survey starts a target, and is called at most once for each system and given date
   */
  public static Target decide(
      ComposeTarget target, Optional<String> date, Function<Target, List<ServiceState>> survey) {
    if (RealStack.hostOf(target).isPresent()) {
      return byNames(target);
    }
    if (mustGuessTests(target)) {
      return decide(
          (ComposeTarget)
              target.with(
                  Map.of(ComposeTarget.TESTS, target.suiteChoice().guess(target.settings()))),
          date,
          survey);
    }
    if (!areOpen(target)) {
      return target;
    }
    String system = target.name() + ComposeSettings.own(target.settings()) + date;
    return new ServiceRoles(
            target, SURVEYED.computeIfAbsent(system, any -> survey.apply(provisional(target))))
        .decided();
  }

  private static boolean mustGuessTests(ComposeTarget target) {
    return Judge.of(target) == Judge.TEST_COMMANDS
        && StackSettings.given(target.settings(), ComposeSettings.SERVING).isEmpty()
        && (ComposeSettings.hasCommands(target.settings())
            || TestServices.in(target.stack(), target.simulation()::image).isEmpty());
  }

  /**
   * Decides for a search of a stack with ordinary tests, which can begin again if it meets an
   * unknown job.
   */
  public static Optional<Target> withoutStart(Target target) {
    return ComposeTarget.of(target)
        .filter(stack -> stack.suite().isPresent() || mustGuessTests(stack))
        .map(ServiceRoles::byNames);
  }

  /** A start may cost minutes. A job with another name shows when it ends. */
  private static Target byNames(ComposeTarget target) {
    if (target.suite().isEmpty()) {
      return byNames(
          (ComposeTarget)
              target.with(
                  Map.of(ComposeTarget.TESTS, target.suiteChoice().guess(target.settings()))));
    }
    List<String> chosen = StackSettings.names(target.settings(), ComposeSettings.NODES);
    List<String> jobs =
        target.stack().likelyJobs().stream().filter(job -> !chosen.contains(job)).toList();
    List<String> running = new ArrayList<>(target.stack().names());
    Stream.of(jobs, target.jobs(), target.stack().tests()).forEach(running::removeAll);
    target.suite().get().ownService().ifPresent(running::remove);
    if (chosen.isEmpty() && running.isEmpty()) {
      throw new IllegalArgumentException(
          target.files()
              + " has only tests and jobs: name the services that get faults with --services");
    }
    return target.withRoles(
        chosen.isEmpty() ? running : target.layout().servicesOf(target.layout().serving()),
        Stream.concat(chosen.stream(), running.stream()).toList(),
        jobs);
  }

  private static boolean areOpen(ComposeTarget target) {
    ComposeLayout layout = target.layout();
    long kinds =
        layout.all().values().stream()
            .map(Replica::service)
            .filter(service -> !layout.jobs().contains(service.name()))
            .map(ComposeService::kind)
            .distinct()
            .count();
    return kinds > 1 && StackSettings.given(target.settings(), ComposeSettings.SERVING).isEmpty();
  }

  /** Returns a target that can start before the decision: all its nodes serve clients. */
  private static Target provisional(ComposeTarget target) {
    return target.with(
        Map.of(
            ComposeSettings.SERVING.name(),
            names(target.layout().nodes().values().stream().map(Replica::service))));
  }

  /**
   * Returns whether all containers have shown what they are, so that a longer wait changes nothing.
   */
  public boolean areClear() {
    return states.stream().allMatch(state -> state.finished() || runsTests(state) || serves(state));
  }

  /** Returns whether some container serves clients, and no other one may still be a job at work. */
  public boolean areLikely() {
    return states.stream().anyMatch(this::serves)
        && states.stream()
            .allMatch(
                state -> state.finished() || runsTests(state) || !state.openPorts().isEmpty());
  }

  /** Returns whether a stack with tests has a container that may be a slow job. */
  public boolean mayHaveJob() {
    return target.suite().isPresent()
        && states.stream()
            .anyMatch(state ->
                !state.finished()
                    && !runsTests(state)
                    && state.openPorts().isEmpty()
                    && !target
                        .layout()
                        .all()
                        .get(state.host())
                        .service()
                        .restartPolicy()
                        .afterSuccess());
  }

  private boolean runsTests(ServiceState state) {
    return state.hasTestCommands()
        || target
            .suite()
            .flatMap(TestSuite::ownService)
            .equals(Optional.of(target.layout().all().get(state.host()).service().name()));
  }

  private boolean serves(ServiceState state) {
    return !state.openPorts().isEmpty()
        && target.portsOf(state.host()).stream()
            .map(Port::number)
            .allMatch(state.openPorts()::contains);
  }

  private Target decided() {
    boolean hasClients = !target.ports().isEmpty();
    Predicate<ComposeService> listens = kindsWith(state -> !state.openPorts().isEmpty());
    List<ComposeService> nodes =
        target.layout().nodes().values().stream().map(Replica::service).toList();
    List<ComposeService> jobs =
        servicesWith(ServiceState::finished).filter(listens.negate()).toList();
    Predicate<ComposeService> serves = hasClients ? kindsWith(this::serves) : any -> true;
    if (nodes.stream().noneMatch(serves) || jobs.containsAll(nodes)) {
      // The trial will not start, and will then have the logs that say why.
      return provisional(target);
    }
    if (StackSettings.given(target.settings(), ComposeSettings.NODES).isEmpty()) {
      List<ComposeService> testing = servicesWith(this::runsTests).toList();
      List<ComposeService> running =
          nodes.stream().filter(service -> !jobs.contains(service)).toList();
      nodes =
          running.stream()
              .filter(
                  hasClients
                      ? listens
                      : service -> !testing.contains(service) || testing.containsAll(running))
              .sorted(Comparator.comparing(serves.negate()::test))
              .toList();
    }
    Stream<ComposeService> knownJobs =
        target.layout().others().values().stream()
            .map(Replica::service)
            .filter(service -> target.layout().jobs().contains(service.name()));
    return target.with(
        Map.of(
            ComposeSettings.NODES.name(),
            names(nodes.stream()),
            ComposeSettings.SERVING.name(),
            names(nodes.stream().filter(serves)),
            ComposeSettings.JOBS.name(),
            names(Stream.concat(knownJobs, jobs.stream()))));
  }

  private Stream<ComposeService> servicesWith(Predicate<ServiceState> property) {
    return states.stream()
        .filter(property)
        .map(state -> target.layout().all().get(state.host()).service());
  }

  /**
   * One container decides for its whole kind, so that another which fails to listen is not left out
   * in silence.
   */
  private Predicate<ComposeService> kindsWith(Predicate<ServiceState> property) {
    List<String> kinds = servicesWith(property).map(ComposeService::kind).toList();
    return service -> kinds.contains(service.kind());
  }

  private static String names(Stream<ComposeService> services) {
    return services.map(ComposeService::name).distinct().collect(Collectors.joining(","));
  }
}
