package dev.ordeal.runner.registry;

import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.WorkloadPlan;

/**
 * A workload with its own target. Scenarios and stored runs name them, but no command offers them.
 */
public interface Unlisted extends WorkloadPlan {
  Target target();
}
