package dev.ordeal.harness.runner;

import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.EmulatedClient;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Lets the clients of a target execute a workload: as it is, or emulated on its registers. */
final class WorkloadClients {
  private static final Set<String> REGISTER = Set.of("read", "cas");
  private static final Set<String> WITHOUT_CAS = Set.of("read", "write");

  private WorkloadClients() {}

  /** Returns the workload as the target runs it: registers need no cas. */
  static Workload fitted(Target target, Workload workload) {
    if (!workload.name().equals(RegisterWorkload.NAME)
        || !workload.functions().contains("cas")
        || target.functions().contains("cas")
        || !target.functions().containsAll(WITHOUT_CAS)) {
      return workload;
    }
    return new Workload(
        workload.name(),
        WITHOUT_CAS,
        new WithoutCas(workload.generator()),
        workload.finalGenerator(),
        workload.checker(),
        workload.emulation(),
        workload.evidence(),
        workload.timeouts());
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
    return isDirect(target, workload) || isEmulated(target, workload)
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
    String names = FittingWorkloads.names(target);
    return names.isEmpty() ? "" : "; its workloads: " + names;
  }

  /** Returns whether the target can run the workload. */
  static boolean fits(Target target, Workload workload) {
    return target.refusal(workload.name()).isEmpty()
        && (isDirect(target, fitted(target, workload)) || isEmulated(target, workload));
  }

  private static String words(Set<String> functions) {
    return String.join(", ", new TreeSet<>(functions));
  }

  static boolean isDirect(Target target, Workload workload) {
    return target.functions().containsAll(workload.functions());
  }

  private static boolean isEmulated(Target target, Workload workload) {
    return workload.emulation().isPresent()
        && target.storesAnyValue()
        && target.functions().containsAll(REGISTER);
  }

  /** Returns a client that executes the workload's operations through one of the target. */
  static Client of(Target target, Workload workload, Client client) {
    if (isDirect(target, workload)) {
      Client direct = target.executing(workload.name(), client);
      if (workload.name().equals(RegisterWorkload.NAME) && !workload.functions().contains("cas")) {
        return new SizedValueClient(direct);
      }
      return workload
          .emulation()
          .<Client>map(emulation -> new DirectClient(direct, emulation))
          .orElse(direct);
    }
    return new EmulatedClient(client, workload.emulation().orElseThrow());
  }
}
