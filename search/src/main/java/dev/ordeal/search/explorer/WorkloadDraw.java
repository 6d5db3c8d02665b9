package dev.ordeal.search.explorer;

import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.workload.AppendTxnWorkload;
import dev.ordeal.workload.KafkaWorkload;
import dev.ordeal.workload.RegisterTxnWorkload;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.SetWorkload;
import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives some walks of programs other operations than the usual ones, where the target offers them.
 */
final class WorkloadDraw {
  private static final List<Setting<?>> DRAWN =
      List.of(RegisterWorkload.DELETES, RegisterWorkload.VALUE_BYTES);
  private static final int PAGE_BYTES = 4_096;
  private static final int LOTS = 12;

  private WorkloadDraw() {}

  /** Returns the workload of a walk, unless that is the usual one. */
  static Optional<WorkloadPlan> draw(
      ExplorationSpace space, Target target, int nodes, SplittableRandom random) {
    WorkloadPlan usual = space.workload();
    if (!settings(usual).isEmpty()) {
      return Optional.of(onFewKeys(space, random));
    }
    if (!space.hasActions()
        || !space.isOfJavaPrograms()
        || space.bug().isPresent()
        || isChosen(usual)) {
      return Optional.empty();
    }
    int lot = random.nextInt(LOTS);
    if (usual instanceof SetWorkload && lot < 3) {
      KafkaWorkload logs = new KafkaWorkload();
      return offered(logs.with(logs.settings().with(KafkaWorkload.TRANSACTIONS, lot > 0)), target);
    }
    if (!(usual instanceof RegisterWorkload)) {
      return Optional.empty();
    }
    if (lot >= LOTS - 2) {
      return offered(new WatchWorkload(), target);
    }
    if (lot >= LOTS - 4) {
      return Stream.<WorkloadPlan>of(new AppendTxnWorkload(), new RegisterTxnWorkload())
          .map(each -> each.with(each.settings().with(Map.of("keys", 1))))
          .flatMap(each ->
              TransactionalTarget.atPromisedLevel(target, each)
                  .flatMap(promised -> offered(promised, target))
                  .stream())
          .findFirst();
    }
    // A single node has no replication to get wrong, only its storage.
    return lot < (nodes == 1 ? 8 : 2) ? data(space, target, random) : Optional.empty();
  }

  private static Optional<WorkloadPlan> offered(WorkloadPlan workload, Target target) {
    return Optional.of(workload)
        .filter(any ->
            target.functions().containsAll(workload.draw(0).functions())
                && target.refusal(workload.name()).isEmpty());
  }

  private static Optional<WorkloadPlan> data(
      ExplorationSpace space, Target target, SplittableRandom random) {
    int most = LargeValueTarget.valueBytes(target);
    int bytes = List.of(0, Math.min(most, PAGE_BYTES), most, most).get(random.nextInt(4));
    WorkloadPlan few = onFewKeys(space, random);
    boolean deletes = target.functions().contains("delete");
    Settings drawn =
        few.settings()
            .with(RegisterWorkload.DELETES, deletes)
            .with(RegisterWorkload.OVERWRITES, !deletes || random.nextInt(3) > 0)
            .with(RegisterWorkload.VALUE_BYTES, bytes);
    return Optional.of(few.with(drawn)).filter(workload -> !settings(workload).isEmpty());
  }

  private static WorkloadPlan onFewKeys(ExplorationSpace space, SplittableRandom random) {
    return space.workload(Map.of("keys", random.nextBoolean() ? 3 : 12));
  }

  /** Returns whether a workload is among those that can take the place of the usual one. */
  static boolean isDrawn(WorkloadPlan workload) {
    return workload instanceof WatchWorkload
        || workload instanceof KafkaWorkload
        || TransactionWorkloads.contains(workload.name());
  }

  /** Returns false if drawn settings would limit a store for which the user has chosen sizes. */
  static boolean leavesRoom(Target usual, Target drawn, WorkloadPlan workload) {
    int wanted =
        workload instanceof RegisterWorkload
            ? workload.settings().get(RegisterWorkload.VALUE_BYTES)
            : 0;
    return LargeValueTarget.valueBytes(drawn)
        >= Math.min(wanted, LargeValueTarget.valueBytes(usual));
  }

  /** A workload of which the user has set anything is run as it is. */
  private static boolean isChosen(WorkloadPlan workload) {
    return !workload.settings().changes().isEmpty() || !given(workload).isEmpty();
  }

  /** Returns the settings of this kind that the user has fixed, also at their default. */
  static Map<String, Object> given(WorkloadPlan workload) {
    return values(workload, workload.settings()::isGiven);
  }

  /** Returns the settings of this kind that differ from their default. */
  static Map<String, Object> settings(WorkloadPlan workload) {
    return values(workload, each -> !workload.settings().get(each).equals(each.standard()));
  }

  private static Map<String, Object> values(WorkloadPlan workload, Predicate<Setting<?>> chosen) {
    Map<String, Object> values = new TreeMap<>();
    DRAWN.stream()
        .filter(workload.settings().declared()::contains)
        .filter(chosen)
        .forEach(each -> values.put(each.name(), workload.settings().get(each)));
    return values;
  }
}
