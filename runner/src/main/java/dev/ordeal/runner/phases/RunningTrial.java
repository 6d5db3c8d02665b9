package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.workload.Workload;
import java.util.List;

/**
 * A trial whose cluster is ready, as a driver sees it.
 *
 * @param limitNanos how long clients and nemesis are active
 */
public record RunningTrial(
    Scheduler scheduler,
    Target target,
    Workload workload,
    Deployment deployment,
    Recorder recorder,
    ClientThreads clients,
    NemesisProcess nemesis,
    Readiness readiness,
    Stalls stalls,
    Liveness liveness,
    long limitNanos) {
  /** Returns the nodes that clients talk to. */
  public List<String> withClients() {
    return RoleTarget.servingClients(target, deployment.cluster().nodes());
  }
}
