package dev.ordeal.harness.target;

import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.WorkloadPlan;
import java.util.Optional;

/** A target that may say how its transactions are isolated. */
public interface TransactionalTarget extends Target {
  /** The setting of transactional workloads that names the level to check. */
  String LEVEL = "level";

  /** Names the level that it keeps with the present settings; empty without transactions. */
  Optional<String> promisedLevel();

  /** Returns the workload with the level that any target promises; empty if it promises none. */
  static Optional<WorkloadPlan> atPromisedLevel(Target target, WorkloadPlan workload) {
    return TargetAbilities.of(target)
        .find(TransactionalTarget.class)
        .flatMap(TransactionalTarget::promisedLevel)
        .filter(any ->
            workload.settings().find(LEVEL).isPresent()
                && TransactionWorkloads.contains(workload.name()))
        .map(level -> workload.with(workload.settings().parse(LEVEL, level)));
  }
}
