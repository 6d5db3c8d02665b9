package dev.ordeal.runner.cells;

import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.runner.walk.ProbeSteps;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbered trials that ask whether a stack recovers. Each round has a trial for each cell of
 * the recovery table.
 *
 * @param services all of the stack, also those without a row
 * @param leftOut names the cells that were asked for and cannot be tried, with the reasons
 */
public record RecoveryTrials(
    List<ServicesTarget.Service> services, List<Cell> cells, List<String> leftOut) {
  /**
   * A fault of a service. The table shows all moments of a first start as one cell.
   *
   * @param service also a host outside, or the whole stack
   * @param call the one at which a first start is interrupted
   * @param action the name of the user's command
   */
  public record Cell(
      ServicesTarget.Service service,
      ServiceFault fault,
      OptionalInt call,
      Optional<String> action) {
    public Cell(ServicesTarget.Service service, ServiceFault fault) {
      this(service, fault, OptionalInt.empty(), Optional.empty());
    }

    /** Returns the outage of a host outside of the stack. */
    public static Cell ofOutside(String address) {
      return new Cell(row(address), ServiceFault.OUTSIDE_OUTAGE);
    }

    /** Returns the heading of its column. */
    public String column() {
      return action.orElse(fault.words());
    }

    public boolean isFirstStart() {
      return call.isPresent();
    }

    public String name() {
      return service.name()
          + ", "
          + column()
          + (isFirstStart() ? " at call " + call.getAsInt() : "");
    }
  }

  /** How a round injects its faults. */
  public enum Round {
    IDLE,
    /** No test runs until long after the fault, so none can be interrupted. */
    UNDISTURBED,
    AMID_TESTS,
    /** Faults that take no node out cannot wait for an event, and come amid the tests again. */
    AT_EVENT,
    TWICE,
    WITH_ANOTHER;

    public boolean hasOneFault() {
      return this != TWICE && this != WITH_ANOTHER;
    }
  }

  private static final List<Round> REPEATED =
      List.of(Round.AMID_TESTS, Round.AT_EVENT, Round.TWICE, Round.WITH_ANOTHER);
  private static final int FIRST_REPEATED = 2;

  /** A pause lasts from 1 ms to 4 s, since nothing tells how long tests or a start take. */
  private static final int PAUSE_LENGTHS = 12;

  private static final long MILLI = 1_000_000;

  private static final ServicesTarget.Service WHOLE_STACK = row("whole stack");

  /** Returns the trials of these columns, and of the user's actions that are among these faults. */
  public static RecoveryTrials of(Target target, List<ServiceFault> columns, List<String> faults) {
    RecoveryTrials usual = of(target, columns);
    return usual.with(
        actionsOf(target).stream()
            .filter(name -> faults.contains(ActionFault.word(name)))
            .map(name ->
                new Cell(
                    usual.services.stream()
                        .filter(each -> serviceOf(target, name).equals(Optional.of(each.name())))
                        .findFirst()
                        .orElse(WHOLE_STACK),
                    ServiceFault.ACTION,
                    OptionalInt.empty(),
                    Optional.of(name)))
            .toList());
  }

  /** Returns the trials of these columns. */
  public static RecoveryTrials of(Target target, List<ServiceFault> columns) {
    List<ServicesTarget.Service> all = ServicesTarget.servicesOf(target);
    Judge judge = Judge.of(target);
    List<Cell> asked =
        columns.stream()
            .flatMap(fault ->
                fault == ServiceFault.FIRST_START
                    ? firstStarts(target).filter(any -> judge == Judge.TESTS)
                    : fault == ServiceFault.DAY
                        ? Stream.of(new Cell(WHOLE_STACK, fault))
                            .filter(any -> judge == Judge.TESTS)
                        : all.stream().map(each -> new Cell(each, fault)))
            .filter(cell ->
                !cell.fault.isOfOneReplica()
                    || (judge == Judge.TESTS && cell.fault.canHit(cell.service, all)))
            // Walks are for the members of a cluster.
            .filter(cell ->
                judge == Judge.TESTS
                    ? ServicesTarget.getsFaults(target, cell.service)
                    : !cell.service.hasPeers())
            .toList();
    return new RecoveryTrials(all, asked, List.of())
        .without(cell -> cell.fault.obstacle(cell.service, all))
        .without(cell ->
            Optional.of(
                    "the target's clients cannot follow a service to a new container or address")
                .filter(any ->
                    judge.hasClients()
                        && cell.fault.steps(cell.service, all).stream()
                            .anyMatch(WalkStep::needsContainers)));
  }

  /** No option can name a job, so jobs are left out if only some services get faults. */
  private static Stream<Cell> firstStarts(Target target) {
    List<ServicesTarget.Service> all = ServicesTarget.withJobs(target);
    boolean hitsAll = all.stream().allMatch(each -> ServicesTarget.getsFaults(target, each));
    return ServiceFault.MOMENTS.stream()
        .flatMap(call ->
            all.stream()
                .filter(each -> hitsAll || !each.nodes().isEmpty())
                .map(each ->
                    new Cell(
                        each, ServiceFault.FIRST_START, OptionalInt.of(call), Optional.empty())));
  }

  private static ServicesTarget.Service row(String name) {
    return new ServicesTarget.Service(
        name,
        List.of(),
        /* hasPeers= */ false,
        /* startsAtBoot= */ false,
        /* hasFixedAddress= */ false,
        List.of(),
        Set.of());
  }

  /**
   * Returns the names of the user's own faults.
   *
   * @throws IllegalArgumentException if one has the name of another column
   */
  public static List<String> actionsOf(Target target) {
    List<String> names =
        TestSuite.of(target).stream().flatMap(suite -> suite.actions().keySet().stream()).toList();
    for (ServiceFault column : ServiceFault.values()) {
      if (column != ServiceFault.ACTION && names.contains(column.words())) {
        throw new IllegalArgumentException(
            "%s: the table has a column of that name, so choose another"
                .formatted(ActionFault.word(column.words())));
      }
    }
    return names;
  }

  /** Returns the service in which an action runs; empty if it runs on the host. */
  static Optional<String> serviceOf(Target target, String action) {
    return TestSuite.of(target)
        .map(suite -> suite.actions().get(action))
        .filter(TestSuite.InService.class::isInstance)
        .map(check -> ((TestSuite.InService) check).service());
  }

  /** Returns the table with further cells. */
  public RecoveryTrials with(List<Cell> more) {
    return new RecoveryTrials(
        services, Stream.concat(cells.stream(), more.stream()).distinct().toList(), leftOut);
  }

  /** Returns the steps that cut off each service, whether the table has that column or not. */
  public List<List<WalkStep>> cuts() {
    return services.stream()
        .filter(each -> ServiceFault.CUT.obstacle(each, services).isEmpty())
        .map(each -> ServiceFault.CUT.steps(each, services))
        .toList();
  }

  /** Returns the cells whose faults hit a stack that runs. */
  public List<Cell> ofRunningStack() {
    return cells.stream().filter(cell -> !cell.isFirstStart()).toList();
  }

  /** Returns the table without the cells for which a function gives a reason. */
  public RecoveryTrials without(Function<Cell, Optional<String>> obstacle) {
    Map<Optional<String>, List<Cell>> byReason =
        cells.stream()
            .collect(Collectors.groupingBy(obstacle, LinkedHashMap::new, Collectors.toList()));
    List<String> notes = new ArrayList<>(leftOut);
    byReason.forEach((reason, some) -> reason.ifPresent(why -> notes.add(leftOut(some, why))));
    return new RecoveryTrials(services, byReason.getOrDefault(Optional.empty(), List.of()), notes);
  }

  private static String leftOut(List<Cell> some, String why) {
    return "the table has no %s for %s, since %s"
        .formatted(
            some.stream()
                .map(cell -> "'" + cell.column() + "'")
                .distinct()
                .collect(Collectors.joining(" or ")),
            some.stream()
                .map(cell -> cell.service.name())
                .distinct()
                .collect(Collectors.joining(", ")),
            why);
  }

  public Cell cell(int number) {
    if (cells.isEmpty()) {
      throw new IllegalArgumentException(
          "this trial needs --compose, and a fault that can hit one of its services, such as kill");
    }
    return cells.get(number % cells.size());
  }

  public Round round(int number) {
    int round = number / cells.size();
    return round < FIRST_REPEATED
        ? Round.values()[round]
        : REPEATED.get((round - FIRST_REPEATED) % REPEATED.size());
  }

  /** Returns whether a trial has the fault of one cell, so that shrinking would gain nothing. */
  public boolean isMinimal(int number) {
    return round(number).hasOneFault();
  }

  /** Returns the number of the {@link Round#UNDISTURBED} trial of the same cell. */
  public int undisturbed(int number) {
    return cells.size() + number % cells.size();
  }

  /**
   * Returns the walk of a trial.
   *
   * @param limit the time that the stack gets to recover
   */
  public Walk walk(int number, long seed, Duration limit) {
    SplittableRandom random = new SplittableRandom(seed);
    if (cell(number).isFirstStart() && round(number) != Round.IDLE) {
      int call = 1 + random.nextInt(cell(number).call().getAsInt());
      return new Walk.Listed(
          List.of(new WalkStep.InterruptStart(cell(number).service().name(), call)), true);
    }
    List<WalkStep> steps = new ArrayList<>(steps(cell(number)));
    long shortest = MILLI << random.nextInt(PAUSE_LENGTHS);
    WalkStep pause = new WalkStep.Wait(random.nextLong(shortest, 2 * shortest) / MILLI * MILLI);
    if (round(number) == Round.AT_EVENT && steps.get(0) instanceof WalkStep.Out out) {
      return new FaultAtEvent(out, steps.subList(1, steps.size()), random.nextLong());
    }
    switch (round(number)) {
      case IDLE -> {}
      case UNDISTURBED -> {
        return new Walk.Listed(undisturbedSteps(cell(number), limit), true);
      }
      case AMID_TESTS, AT_EVENT -> steps.addAll(0, List.of(new WalkStep.RunSuite(false), pause));
      case TWICE -> {
        steps.add(pause);
        steps.addAll(steps(cell(number)));
      }
      case WITH_ANOTHER ->
          steps.addAll(1, steps(ofRunningStack().get(random.nextInt(ofRunningStack().size()))));
    }
    return new Walk.Listed(steps, true);
  }

  /**
   * Returns the walk of a cell for clients or test commands: one request comes before its fault,
   * and one meets it.
   */
  public Walk amidRequests(int number, List<String> serving) {
    List<WalkStep> all =
        new ArrayList<>(List.of(new WalkStep.Write(serving), new WalkStep.Wait(100 * MILLI)));
    all.addAll(steps(cell(number)));
    all.replaceAll(
        step -> step instanceof WalkStep.RunSuite ? new WalkStep.Send(true, serving) : step);
    return new ProbeSteps(all);
  }

  /** Returns the steps of the round {@link Round#UNDISTURBED}. */
  public List<WalkStep> undisturbedSteps(Cell cell, Duration limit) {
    return Stream.concat(
            steps(cell).stream().filter(step -> !(step instanceof WalkStep.RunSuite)),
            Stream.of(new WalkStep.Wait(limit.toNanos())))
        .toList();
  }

  /** Returns the steps of these cells, with a check between each two. */
  public List<WalkStep> inTurn(List<Cell> some) {
    return some.stream()
        .flatMap(cell -> Stream.concat(Stream.of(new WalkStep.AwaitSuite()), steps(cell).stream()))
        .skip(1)
        .toList();
  }

  public List<WalkStep> steps(Cell cell) {
    if (cell.action.isPresent()) {
      return List.of(new WalkStep.Act(cell.action.get()));
    }
    return cell.isFirstStart()
        ? List.of(new WalkStep.InterruptStart(cell.service.name(), cell.call.getAsInt()))
        : cell.fault.steps(cell.service, services);
  }
}
