package dev.ordeal.search;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.recovery.table.TablePlan;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import dev.ordeal.runner.cells.ServiceFault;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
import dev.ordeal.search.explorer.ExplorationSpace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Chooses what a search of real copies tries: the cells of its table in their order, and calls.
 *
 * @param shard its number among the shards, from 1
 * @param most how many cells, and how many ways to break a call, it may try
 * @param notes hears what the table leaves out
 * @param usualNotes hears of that instead, if nearly every default table leaves it out
 */
record RealCells(
    ExplorationSpace space,
    int shard,
    int shards,
    long most,
    Optional<Duration> timeLimit,
    Consumer<String> notes,
    Consumer<String> usualNotes)
    implements TablePlan {
  private static final Set<ServiceFault> SIMULATED =
      EnumSet.of(ServiceFault.POWER, ServiceFault.FULL_DISK);
  private static final Set<ServiceFault> OF_NETWORK =
      EnumSet.of(
          ServiceFault.NEW_ADDRESS,
          ServiceFault.CUT,
          ServiceFault.RESET,
          ServiceFault.NO_DNS,
          ServiceFault.FAILOVER,
          ServiceFault.SLOW);

  /**
   * The columns of a search without {@code --nemesis}. Quick ones come first, and among them those
   * that find the most.
   */
  private static final List<ServiceFault> DEFAULT =
      List.of(
          ServiceFault.ACTION,
          ServiceFault.FAILOVER,
          ServiceFault.KILL,
          ServiceFault.PAUSE_ONE,
          ServiceFault.KILL_ONE,
          ServiceFault.RESTART,
          ServiceFault.REPLACE,
          ServiceFault.NEW_ADDRESS,
          ServiceFault.OUTAGE,
          ServiceFault.OUTSIDE_OUTAGE,
          ServiceFault.FIRST_START,
          ServiceFault.PAUSE,
          ServiceFault.SCALE_DOWN,
          ServiceFault.ROLLING_UPDATE,
          ServiceFault.EVICTION,
          ServiceFault.CONTAINER_KILL);

  @Override
  public Duration recoveryLimit() {
    return space.workload().settings().get(CommandWorkload.RECOVERY_LIMIT);
  }

  /**
   * Returns the cells of a shard: column by column, and first the services that most others need.
   */
  @Override
  public RecoveryTrials table(RealStack target) {
    RecoveryTrials applicable =
        RecoveryTrials.of(
            target,
            ServiceFault.needing(space.faults()).stream()
                .filter(column -> isAsked(column, space.nemesis()))
                .toList(),
            space.nemesis().equals(ExplorationSpace.MAIN) ? List.of() : space.faults());
    RecoveryTrials all =
        applicable
            .without(cell -> ComposeTarget.of(target).flatMap(compose -> obstacle(cell, compose)))
            .without(cell ->
                Optional.of("its updateStrategy is OnDelete")
                    .filter(any ->
                        cell.fault() == ServiceFault.ROLLING_UPDATE
                            && !target.hasRollingUpdate(cell.service().name())));
    List<Cell> cells = new ArrayList<>(all.cells());
    if (cells.isEmpty() && !space.watchesCalls()) {
      throw new IllegalArgumentException(String.join("; ", all.leftOut()));
    }
    boolean isDefault = space.nemesis().equals(ExplorationSpace.DEFAULT);
    for (String note : all.leftOut()) {
      (isDefault && applicable.leftOut().contains(note) ? usualNotes : notes).accept(note);
    }
    if (isDefault && !target.hasPods()) {
      usualNotes.accept(
          "only the simulator has a loss of power, a full disk, and a day that passes");
    }
    ServiceFault upgrade = target.hasPods() ? ServiceFault.ROLLING_UPDATE : ServiceFault.REPLACE;
    if (!target.nextImages().isEmpty()
        && cells.stream()
            .noneMatch(cell ->
                cell.fault() == upgrade
                    && target.nextImages().containsKey(cell.service().name()))) {
      throw new IllegalArgumentException(
          "upgrade-to needs the column %s for a service with that image: add %s to --nemesis"
              .formatted(upgrade.words(), upgrade.fault()));
    }
    target
        .nextImages()
        .forEach((service, image) ->
            notes.accept("%s gives %s the image %s".formatted(upgrade.words(), service, image)));
    if (cells.size() < shards && !cells.isEmpty()) {
      throw new IllegalArgumentException(
          "the table has %s, which is too few: choose more faults or services, or fewer shards"
              .formatted(Phrases.count(cells.size(), "cell")));
    }
    cells.sort(
        Comparator.comparing(Cell::fault)
            .thenComparingInt(cell -> -target.dependents(cell.service().name())));
    // Otherwise a shard could have only a service that the tests do not use.
    int rows = (int) cells.stream().map(Cell::service).distinct().count();
    int shift = rows % shards == 0 ? 1 : 0;
    return new RecoveryTrials(
        all.services(),
        IntStream.range(0, cells.size())
            .filter(i -> (i + shift * (i / rows)) % shards == shard - 1)
            .mapToObj(cells::get)
            .toList(),
        all.leftOut());
  }

  /** The hosts outside are left alone if {@code --services} has chosen the rows. */
  @Override
  public List<Cell> outside(RealStack target, List<String> addresses) {
    boolean isAsked =
        space.faults().contains(ServiceFault.OUTSIDE_OUTAGE.fault())
            && faulted(target).size() == ServicesTarget.servicesOf(target).size();
    return addresses.stream()
        .filter(each -> isAsked && Math.floorMod(each.hashCode(), shards) == shard - 1)
        .map(Cell::ofOutside)
        .toList();
  }

  private static boolean isAsked(ServiceFault column, String nemesis) {
    return switch (nemesis) {
      case ExplorationSpace.MAIN -> column.isMain();
      case ExplorationSpace.DEFAULT -> DEFAULT.contains(column);
      default -> true;
    };
  }

  private static Optional<String> obstacle(Cell cell, ComposeTarget target) {
    String service = cell.service().name();
    if (SIMULATED.contains(cell.fault())) {
      return Optional.of("disk faults need the simulator: leave out --on docker to get them");
    }
    if (OF_NETWORK.contains(cell.fault())
        && !target.stack().service(service, target.files()).hasOwnNetwork()) {
      return Optional.of("it has no network of its own");
    }
    return Optional.of("another service shares a namespace with its container")
        .filter(
            any -> cell.fault() == ServiceFault.REPLACE && target.stack().lendsNamespace(service));
  }

  /**
   * Returns the first cells of a table, the most telling first. More can get stuck after a fault of
   * a service that others need. With a time limit, the cells that a pass needs come before all
   * others.
   */
  @Override
  public List<Cell> order(RecoveryTrials trials, RealStack stack) {
    Predicate<Cell> isUnneeded = cell -> stack.dependents(cell.service().name()) == 0;
    Predicate<Cell> canWait =
        cell ->
            !cell.fault().isMain()
                && cell.action().isEmpty()
                && (timeLimit.isPresent()
                    || (isUnneeded.test(cell)
                        && cell.fault().group() == ServiceFault.Group.OTHER_ADDRESS));
    return trials.cells().stream()
        .limit(most)
        .sorted(
            Comparator.comparing(canWait::test)
                .thenComparing(cell -> !DEFAULT.contains(cell.fault()))
                .thenComparingInt(cell -> DEFAULT.indexOf(cell.fault()))
                .thenComparing(isUnneeded::test))
        .toList();
  }

  /**
   * Returns what picks a shard's ways to break a call, if the search breaks calls. Each shard
   * learns the calls by itself, so a fault's shard must not depend on the others.
   */
  @Override
  public Optional<UnaryOperator<List<BreakCall>>> calls(RealStack target) {
    List<String> faulted = faulted(target);
    UnaryOperator<List<BreakCall>> own = share(target, RealCells::hash);
    return Optional.<UnaryOperator<List<BreakCall>>>of(
            all -> own.apply(all.stream().filter(step -> faulted.contains(step.victim())).toList()))
        .filter(any -> space.breaksCalls());
  }

  /** One shard has all overlaps of a request, so that it lists each bug once. */
  @Override
  public Optional<UnaryOperator<List<WalkStep.Overlap>>> overlaps(RealStack target) {
    return Optional.of(
            this.<WalkStep.Overlap>share(target, step -> step.request().name().hashCode()))
        .filter(any -> space.overlapsRequests())
        .filter(any ->
            target.suite().filter(tests -> !tests.isOfHealth() && !tests.onlyWrites()).isPresent());
  }

  private <T extends WalkStep.AtCall> UnaryOperator<List<T>> share(
      RealStack target, ToIntFunction<T> hash) {
    List<String> faulted = faulted(target);
    List<String> callers =
        ServicesTarget.servicesOf(target).stream().map(ServicesTarget.Service::name).toList();
    return all ->
        all.stream()
            .filter(step -> faulted.contains(step.call().dependency()))
            .filter(step -> callers.contains(step.call().caller()))
            .filter(step -> Math.floorMod(hash.applyAsInt(step), shards) == shard - 1)
            .toList();
  }

  private static int hash(BreakCall step) {
    return StepText.of(new BreakCall(step.way(), step.call(), OptionalInt.empty(), 1, 0))
        .hashCode();
  }

  /** Returns the services that get faults. */
  public static List<String> faulted(RealStack target) {
    return ServicesTarget.servicesOf(target).stream()
        .filter(each -> ServicesTarget.getsFaults(target, each))
        .map(ServicesTarget.Service::name)
        .toList();
  }
}
