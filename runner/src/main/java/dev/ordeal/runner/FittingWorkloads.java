package dev.ordeal.runner;

import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.runner.clients.WorkloadClients;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.workload.Consistency;
import dev.ordeal.workload.KafkaWorkload;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the workloads that a target can run, and says why it cannot run the others. */
public final class FittingWorkloads {
  private FittingWorkloads() {}

  /** Returns their names, with commas between. */
  public static String names(Target target) {
    return of(target).stream().map(WorkloadPlan::name).collect(Collectors.joining(", "));
  }

  /** Returns why a target cannot run a workload with its settings, in one line. */
  public static Optional<String> refusal(Target target, WorkloadPlan workload) {
    return refusalOfData(target, workload)
        .or(() -> refusal(target, WorkloadClients.fitted(target, workload.draw(0))));
  }

  /** Returns why the target lacks what a setting of the register workload asks for. */
  static Optional<String> refusalOfData(Target target, WorkloadPlan workload) {
    if (!(workload instanceof RegisterWorkload)) {
      return Optional.empty();
    }
    if (workload.settings().get(RegisterWorkload.DELETES)
        && !target.functions().contains("delete")) {
      return Optional.of(
          "deletes=true needs the function delete, but clients of '%s' know only %s"
              .formatted(target.name(), words(target.functions())));
    }
    if (workload.settings().get(Consistency.PROMISES) == Consistency.EVENTUAL
        && workload.settings().get(Consistency.CONVERGES_WITHIN).isEmpty()) {
      return Optional.of("the promise 'eventual' needs a time, such as converges-within=30s");
    }
    if (!workload.settings().get(RegisterWorkload.OVERWRITES)
        && !workload.settings().get(RegisterWorkload.DELETES)) {
      return Optional.of("overwrites=false needs deletes=true");
    }
    return workload.settings().get(RegisterWorkload.VALUE_BYTES) > 0 && !target.storesAnyValue()
        ? Optional.of(
            "value-bytes needs a store of texts, but '%s' stores only numbers"
                .formatted(target.name()))
        : Optional.empty();
  }

  /** Returns why the target cannot run the workload, in one line; empty if it can. */
  static Optional<String> refusal(Target target, Workload workload) {
    Optional<String> refused = target.refusal(workload.name());
    if (refused.isPresent()) {
      return refused;
    }
    return WorkloadClients.canExecute(target, workload)
        ? Optional.empty()
        : Optional.of(
            "the workload '%s' needs %s, but clients of '%s' know only %s%s"
                .formatted(
                    workload.name(),
                    words(workload.functions()),
                    target.name(),
                    words(target.functions()),
                    others(target)));
  }

  private static String others(Target target) {
    String names = names(target);
    return names.isEmpty() ? "" : "; its workloads: " + names;
  }

  private static String words(Set<String> functions) {
    return String.join(", ", new TreeSet<>(functions));
  }

  private static List<WorkloadPlan> of(Target target) {
    return ServiceLoader.load(WorkloadPlan.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(workload -> WorkloadClients.fits(target, workload.draw(0)))
        .toList();
  }

  /**
   * Returns the workload of a trial that names none: register, unless only another one fits. A
   * simulated Compose file takes the first that fits.
   */
  public static WorkloadPlan usual(Target target) {
    if (!Judge.of(target).hasClients()) {
      return new CommandWorkload();
    }
    WorkloadPlan register = new RegisterWorkload();
    if (WorkloadClients.fits(target, register.draw(0))) {
      return register;
    }
    List<WorkloadPlan> fitting = new ArrayList<>(of(target));
    if (fitting.size() > 1) {
      fitting.removeIf(KafkaWorkload.class::isInstance); // A search draws it beside the other.
    }
    // Workloads with the same operations, such as set and g-set, count as one.
    long kinds = fitting.stream().map(each -> each.draw(0).functions()).distinct().count();
    boolean takesFirst = kinds > 1 && TargetAbilities.of(target).has(ServicesTarget.class);
    return kinds == 1 || takesFirst ? fitting.get(0) : register;
  }
}
