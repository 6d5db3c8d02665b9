package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.workload.Consistency;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The isolation level or the consistency that a target file states, which replaces a workload's
 * default.
 */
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

  private static Map<String, Object> promised(Target target, Settings workload) {
    return FileTarget.in(target)
        .filter(_ -> workload.declared().contains(Consistency.PROMISES))
        .map(file -> file.promises().ofRegisters())
        .orElse(Map.of());
  }

  /** Returns the workload with what the file states, unless the user has given something else. */
  public static WorkloadPlan applied(Target target, WorkloadPlan workload) {
    Settings settings = workload.settings();
    Map<String, Object> open = new TreeMap<>(promised(target, settings));
    open.keySet().removeAll(settings.given().keySet());
    return open.isEmpty() ? withLevel(target, workload) : workload.with(settings.with(open));
  }

  /** Returns the workload for a target whose settings have changed what its file promises. */
  public static WorkloadPlan carriedOver(Target before, Target after, WorkloadPlan workload) {
    Settings settings = workload.settings();
    Map<String, Object> earlier = promised(before, settings);
    Map<String, Object> changed = new TreeMap<>(promised(after, settings));
    changed
        .entrySet()
        .removeIf(each ->
            each.getValue().equals(earlier.get(each.getKey()))
                || !settings.toJson().get(each.getKey()).equals(earlier.get(each.getKey())));
    return changed.isEmpty() ? workload : workload.with(settings.with(changed));
  }

  private static WorkloadPlan withLevel(Target target, WorkloadPlan workload) {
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

  /**
   * Returns the settings that repeat a workload: a value that replaces the file's counts even at
   * its default.
   */
  public static Map<String, Object> changes(Target target, Settings workload) {
    Map<String, Object> changes = new LinkedHashMap<>(workload.changes());
    workload
        .find(TransactionalTarget.LEVEL)
        .filter(level -> workload.isGiven(level) && isStated(target))
        .ifPresent(level -> changes.put(level.name(), workload.toJson().get(level.name())));
    Map<String, Object> given = workload.given();
    promised(target, workload)
        .forEach((name, stated) -> {
          if (given.containsKey(name) && !stated.equals(given.get(name))) {
            changes.put(name, given.get(name));
          }
        });
    return changes;
  }
}
