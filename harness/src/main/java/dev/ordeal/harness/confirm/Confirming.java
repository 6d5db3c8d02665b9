package dev.ordeal.harness.confirm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerCopies;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.WatchedContainers;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.environments.local.WatchedProcesses;
import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.Schedule;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.runner.Director;
import dev.ordeal.runner.Inspection;
import dev.ordeal.runner.TrialLifecycle;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.simulator.event.ProgramEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tries to reproduce the failure of a simulated scenario on real processes. */
public final class Confirming {
  /** The outcome of one try, and the result of its trial. */
  public record Tried(Confirmation.Try outcome, TrialResult result) {}

  private final Scenario scenario;
  private final ReplayPlan replayPlan;
  private final Environment environment;
  private final Faults faults;

  /**
   * Whether the next try lets the clock run while a fault ends. Each miss flips it, since either
   * choice can miss a window.
   */
  private boolean hurries;

  private Confirming(
      Scenario scenario, ReplayPlan replayPlan, Environment environment, Faults faults) {
    this.scenario = scenario;
    this.replayPlan = replayPlan;
    boolean startsInTrial = environment instanceof DockerEnvironment && scenario.interruptsStart();
    this.environment =
        ComposeTarget.environmentFor(
            scenario.plan().target(),
            startsInTrial
                ? new DockerCopies(/* isAlone= */ true)
                    .environment(/* onlyCreates= */ true, scenario.plan().target().startLimit())
                    .with(environment.settings())
                : environment);
    this.faults = faults;
  }

  /**
   * Finds out how a scenario fails in the simulation; empty if it does not.
   *
   * @param environment where the real processes are to run
   * @throws TrialException if it cannot be simulated
   */
  public static Optional<Confirming> of(
      Scenario scenario, Environment environment, Faults faults, TrialSimulator simulator)
      throws TrialException {
    Optional<ReplayPlan> replayPlan = ReplayPlan.of(scenario, faults, simulator.keepingClasses());
    if (replayPlan.isEmpty()) {
      replayPlan = ReplayPlan.of(scenario, faults, simulator);
    }
    return replayPlan.map(each -> new Confirming(scenario, each, environment, faults));
  }

  /** Returns the failure in the simulation. */
  public Failure failure() {
    return replayPlan.wanted();
  }

  /** Returns the steps that cannot be done in the environment, each with the reason. */
  public List<String> obstacles() {
    List<String> obstacles = new ArrayList<>();
    Set<Capability> possible = environment.capabilities(scenario.plan().target());
    for (Move.Begin begin : begins().toList()) {
      String name = realName(begin);
      if (!faults.parse(name).stream().allMatch(fault -> possible.containsAll(fault.needs()))) {
        String lacks =
            isOfCompose() ? "the containers of a Compose file cannot get the" : "it has no";
        obstacles.add("%s fault %s (%s)".formatted(lacks, name, begin.fault().what()));
      }
    }
    if (!canWatch() && !isOfCompose()) {
      replayPlan.holds().stream()
          .filter(Hold::isTrap)
          .forEach(trap -> obstacles.add("a fault " + trap.words() + " needs local or docker"));
    }
    scenario.steps().stream()
        .filter(step ->
            !isOfCommands()
                && (step instanceof WalkStep.Recreate
                    || (step.action() instanceof WalkStep.Out out
                        && out.way() == WalkStep.Way.VANISH)))
        .forEach(step ->
            obstacles.add(
                "outside of the simulator, '"
                    + StepText.of(step)
                    + "' needs tests or test commands"));
    if (isOfCommands() && replayPlan.standstill().isPresent()) {
      obstacles.add("without a client, nothing can watch for " + failure().kind());
    }
    if (obstacles.isEmpty()) {
      TrialPlan plan = plan(environment);
      TrialLifecycle.refusal(plan, script(stage -> true)).ifPresent(obstacles::add);
      try {
        environment.check(plan.target());
      } catch (EnvironmentException e) {
        obstacles.add(e.getMessage());
      }
    }
    return obstacles;
  }

  private Stream<Move.Begin> begins() {
    return replayPlan.moves().made().stream()
        .filter(Move.Begin.class::isInstance)
        .map(Move.Begin.class::cast)
        // Under test commands a reset is a step, and needs nothing of the nemesis.
        .filter(begin -> !(isOfCommands() && begin.fault().family().equals("reset")));
  }

  /** Returns whether the nodes are the user's containers, whose disks and commands are not ours. */
  private boolean isOfCompose() {
    return ComposeTarget.of(scenario.plan().target()).isPresent();
  }

  private String realName(Move.Begin begin) {
    String name = InjectionText.fault(begin.fault());
    return isOfCompose() && name.equals("power") ? "kill" : name;
  }

  private boolean canWatch() {
    return (environment instanceof LocalEnvironment || environment instanceof DockerEnvironment)
        && !isOfCompose()
        && scenario.plan().target().messageProgram().isEmpty();
  }

  /** Returns the kinds of events that real nodes must report. */
  private Set<ProgramEvent.Kind> watched() {
    Set<ProgramEvent.Kind> kinds = EnumSet.noneOf(ProgramEvent.Kind.class);
    if (canWatch()) {
      replayPlan.holds().forEach(hold -> kinds.add(hold.kind().action()));
      begins().filter(RealFaults::slowsDisks).forEach(slow -> kinds.add(ProgramEvent.Kind.FSYNC));
    }
    return kinds;
  }

  /**
   * Returns whether real nodes must commit renames and deletions at once. A simulated power failure
   * undoes no rename on the default disk.
   */
  private boolean commitsNames() {
    return canWatch()
        && !scenario.plan().environment().settings().containsKey("disk")
        && begins().anyMatch(begin -> begin.fault().family().equals("power"));
  }

  private TrialPlan plan(Environment where) {
    List<String> names =
        begins()
            .filter(begin -> !(canWatch() && RealFaults.slowsDisks(begin)))
            .map(this::realName)
            .distinct()
            .toList();
    List<Fault> used = names.stream().flatMap(name -> faults.parse(name).stream()).toList();
    TrialPlan plan = scenario.plan();
    // Round up: any real node may stand in for the node with the most clients.
    int serving = RoleTarget.servingClients(plan.target(), plan.nodeNames()).size();
    int clients = (plan.clients() + serving - 1) / serving * serving;
    return plan.change()
        .name("confirm")
        .on(where)
        .clients(clients * RealClients.THREADS_EACH)
        .clientTimeout(Collections.max(List.of(plan.clientTimeout(), RealClients.TIMEOUT)))
        .nemesis(NemesisPlan.random(names.isEmpty() ? "none" : String.join(",", names), used))
        .plan();
  }

  private boolean isOfCommands() {
    return !Judge.of(scenario.plan().target()).hasClients();
  }

  private TrialScript script(Director director) {
    if (isOfCommands()) {
      return (scenario.isWalk()
              ? scenario.withSteps(RealCommandSteps.of(scenario.steps(), hurries))
              : scenario)
          .script();
    }
    TrialScript simulated = scenario.script();
    return new TrialScript(
        simulated.workload(),
        Schedule.NONE,
        simulated.heal(),
        Optional.empty(),
        Inspection.NONE,
        Optional.of(director));
  }

  /**
   * Tries once, with a run directory of its own.
   *
   * @param ofFailure the run of the simulated failure
   * @throws TrialException if there is no verdict
   */
  public Tried attempt(RunDirectory ofFailure, TrialListener listener)
      throws TrialException, IOException {
    if (watched().isEmpty() && !commitsNames()) {
      return attempt(environment, Optional.empty(), ofFailure, listener);
    }
    HeldThreads threads = new HeldThreads();
    try (NodeEvents events = NodeEvents.open(scenario.plan().nodeNames(), watched(), threads)) {
      if (commitsNames()) {
        events.commitNames();
      }
      Environment where =
          environment instanceof LocalEnvironment
              ? WatchedProcesses.of(events)
              : WatchedContainers.of(events);
      return attempt(where, Optional.of(threads), ofFailure, listener);
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    }
  }

  private Tried attempt(
      Environment where,
      Optional<HeldThreads> threads,
      RunDirectory ofFailure,
      TrialListener listener)
      throws TrialException, IOException {
    TrialPlan plan = plan(where);
    RealReplay replay =
        new RealReplay(
            replayPlan,
            plan,
            faults,
            Liveness.of(scenario.plan().environment()).serving(),
            threads,
            hurries);
    TrialListener keeper = ScenarioTrial.keeper(Optional.of(ScenarioText.of(scenario, List.of())));
    TrialResult result = Trial.run(plan, script(replay), keeper.and(listener));
    Optional<String> seen = seen(result, replay);
    hurries ^= seen.isEmpty();
    String words =
        seen.or(() ->
                Failure.of(result.violations(), result.verdict())
                    .map(other -> "Another failure: " + other.words()))
            .or(() -> replay.standstill().map(other -> "For another reason, " + other.words()))
            .orElse(result.verdict().reason().replace(RealReplay.NEVER_VALID, "").strip());
    return new Tried(
        new Confirmation.Try(
            seen.isPresent(),
            words.lines().findFirst().orElse(""),
            isOfCommands() ? RealCommandSteps.differences(scenario.steps()) : replay.differences(),
            ofFailure.pathTo(result.run().path())),
        result);
  }

  /** Returns what the real nodes did, if it is the failure of the simulation. */
  private Optional<String> seen(TrialResult result, RealReplay replay) throws IOException {
    if (replayPlan.wanted().kind().equals(Failure.CRASH)) {
      return sameCrash(result);
    }
    if (replayPlan.standstill().isEmpty()) {
      return Failure.of(result.violations(), result.verdict(), result.history())
          .filter(replayPlan.wanted()::isShownBy)
          .map(Failure::words);
    }
    if (replayPlan.standstill().get().staleCopy()) {
      return replay.sawStaleCopy() && result.verdict().status() == Verdict.Status.UNKNOWN
          ? Optional.of(result.verdict().reason())
          : Optional.empty();
    }
    List<String> exceptions = replayPlan.standstill().get().exceptions();
    Optional<RealStandstill.Seen> real = replay.standstill();
    if (real.isEmpty() || exceptions.isEmpty()) {
      return real.map(RealStandstill.Seen::words);
    }
    Path log = result.run().nodes().resolve(real.get().nodes().get(0)).resolve(Deployment.NODE_LOG);
    String printed = withoutNumbers(new String(Files.readAllBytes(log), UTF_8));
    return exceptions.stream().allMatch(exception -> printed.contains(withoutNumbers(exception)))
        ? Optional.of(real.get().words() + " Its log has the same exception.")
        : Optional.empty();
  }

  /** Looks for the message of a simulated crash in the logs of the real nodes. */
  private Optional<String> sameCrash(TrialResult result) throws IOException {
    String[] message = replayPlan.wanted().cause().split(": ", 2);
    for (String node : scenario.plan().nodeNames()) {
      Path log = result.run().nodes().resolve(node).resolve(Deployment.NODE_LOG);
      if (message.length == 2
          && Failure.withoutNumbers(new String(Files.readAllBytes(log), UTF_8))
              .contains(message[1])) {
        return Optional.of("The log of " + node + " has the same crash.");
      }
    }
    return Optional.empty();
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("\\S*[\\d/]\\S*", "").replaceAll("\\s+", " ").strip();
  }
}
