package dev.ordeal.runner.clients;

import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.EmulatedClient;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.Workload;
import java.util.Set;

/** Lets the clients of a target execute a workload: as it is, or emulated on its registers. */
public final class WorkloadClients {
  private static final Set<String> REGISTER = Set.of("read", "cas");
  private static final Set<String> WITHOUT_CAS = Set.of("read", "write");

  private WorkloadClients() {}

  /** Returns the workload as the target runs it: registers need no cas. */
  public static Workload fitted(Target target, Workload workload) {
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

  /** Returns whether the target's clients have the workload's functions, or can emulate them. */
  public static boolean canExecute(Target target, Workload workload) {
    return isDirect(target, workload) || isEmulated(target, workload);
  }

  /** Returns whether the target can run the workload. */
  public static boolean fits(Target target, Workload workload) {
    return target.refusal(workload.name()).isEmpty()
        && (isDirect(target, fitted(target, workload)) || isEmulated(target, workload));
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
  public static Client of(Target target, Workload workload, Client client) {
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
