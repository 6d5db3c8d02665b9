package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Settings;
import java.util.LinkedHashMap;
import java.util.Map;

/** The isolation level that a target file states, which replaces the default of a workload. */
public final class FileLevel {
  private FileLevel() {}

  /** Returns whether the target's clients are those of a file with transactions in its SQL. */
  public static boolean isStated(Target target) {
    return TargetAbilities.of(target)
        .find(TransactionalTarget.class)
        .filter(own -> TargetFile.describes(own) && !TargetFile.hasBuiltInClient(own))
        .flatMap(TransactionalTarget::promisedLevel)
        .isPresent();
  }

  /** Returns the workload with the file's level, unless the user has given one. */
  public static WorkloadPlan applied(Target target, WorkloadPlan workload) {
    Settings settings = workload.settings();
    boolean isOpen =
        settings
            .find(TransactionalTarget.LEVEL)
            .filter(level -> !settings.isGiven(level))
            .isPresent();
    return isOpen && isStated(target)
        ? TransactionalTarget.atPromisedLevel(target, workload).orElse(workload)
        : workload;
  }

  /** Returns the settings that repeat a workload: a given level counts even at its default. */
  public static Map<String, Object> changes(Target target, Settings workload) {
    Map<String, Object> changes = new LinkedHashMap<>(workload.changes());
    workload
        .find(TransactionalTarget.LEVEL)
        .filter(level -> workload.isGiven(level) && isStated(target))
        .ifPresent(level -> changes.put(level.name(), workload.toJson().get(level.name())));
    return changes;
  }
}
