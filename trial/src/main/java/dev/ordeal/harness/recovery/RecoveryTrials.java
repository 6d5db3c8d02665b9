package dev.ordeal.harness.recovery;

import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.walk.ProbeSteps;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The numbered trials that ask whether a stack recovers. Each round has a trial for each cell of
 * the recovery table.
 */
public record RecoveryTrials(List<ServicesTarget.Service> services, List<Cell> cells) {
  /** A fault of a service. */
  public record Cell(ServicesTarget.Service service, ServiceFault fault) {}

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

    boolean hasOneFault() {
      return this != TWICE && this != WITH_ANOTHER;
    }
  }

  private static final List<Round> REPEATED =
      List.of(Round.AMID_TESTS, Round.AT_EVENT, Round.TWICE, Round.WITH_ANOTHER);
  private static final int FIRST_REPEATED = 2;

  /** A pause lasts from 1 ms to 4 s, since nothing tells how long tests or a start take. */
  private static final int PAUSE_LENGTHS = 12;

  private static final long MILLI = 1_000_000;

  /** Returns the trials that need only these faults. */
  public static RecoveryTrials of(Target target, List<String> faults) {
    List<ServicesTarget.Service> all = ServicesTarget.servicesOf(target);
    Judge judge = Judge.of(target);
    return new RecoveryTrials(
        all,
        Stream.of(ServiceFault.values())
            .filter(fault -> faults.contains(fault.fault()))
            .flatMap(
                fault ->
                    all.stream()
                        .filter(each -> fault.canHit(each, all))
                        .map(each -> new Cell(each, fault)))
            // Walks are for the members of a cluster.
            .filter(cell -> judge == Judge.TESTS || !cell.service.hasPeers())
            // Clients keep the addresses of their nodes, so those cannot change.
            .filter(
                cell ->
                    !judge.hasClients()
                        || cell.fault.steps(cell.service, all).stream()
                            .noneMatch(WalkStep::needsContainers))
            .toList());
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
      case WITH_ANOTHER -> steps.addAll(1, steps(cell(random.nextInt(cells.size()))));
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

  public List<WalkStep> steps(Cell cell) {
    return cell.fault.steps(cell.service, services);
  }
}
