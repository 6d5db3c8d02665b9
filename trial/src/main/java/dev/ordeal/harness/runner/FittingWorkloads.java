package dev.ordeal.harness.runner;

import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.KafkaWorkload;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/** Finds the registered workloads that a target can run. */
public final class FittingWorkloads {
  private FittingWorkloads() {}

  /** Returns their names, with commas between. */
  public static String names(Target target) {
    return of(target).stream().map(WorkloadPlan::name).collect(Collectors.joining(", "));
  }

  /** Returns why a target cannot run a workload with its settings, in one line. */
  public static Optional<String> refusal(Target target, WorkloadPlan workload) {
    return WorkloadClients.refusalOfData(target, workload)
        .or(
            () ->
                WorkloadClients.refusal(target, WorkloadClients.fitted(target, workload.draw(0))));
  }

  private static List<WorkloadPlan> of(Target target) {
    return ServiceLoader.load(WorkloadPlan.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(workload -> WorkloadClients.fits(target, workload.draw(0)))
        .toList();
  }

  /** Returns the workload of a trial that names none: register, unless only another one fits. */
  public static WorkloadPlan usual(Target target) {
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
    return kinds == 1 ? fitting.get(0) : register;
  }
}
