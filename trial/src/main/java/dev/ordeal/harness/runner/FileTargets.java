package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.docker.DockerEnvironment;
import dev.ordeal.harness.environment.local.LocalEnvironment;
import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import java.util.Optional;

/** Says what a target file lacks for a trial, in the words of the file. */
final class FileTargets {
  private FileTargets() {}

  /**
   * Returns why a plan with a target file cannot run; empty if it can, or has another kind of
   * target.
   */
  static Optional<String> refusal(TrialPlan plan) {
    Target target = plan.target();
    if (!(target instanceof DescribedTarget file)) {
      return Optional.empty();
    }

    boolean docker =
        plan.environment() instanceof DockerEnvironment && !TrialLifecycle.usesCompose(plan);
    if (!docker
        && !(plan.environment() instanceof LocalEnvironment)
        && !(plan.environment() instanceof SimEnvironment)) {
      return Optional.empty();
    }
    if (target.worlds().isEmpty()) {
      return file.whyNoNodeStarts();
    }
    if (docker && !target.worlds().contains(NodeView.World.CONTAINER)) {
      return Optional.of(
          target.name() + " needs 'image' or 'debian' in its section 'node'; or use --on local");
    }
    return plan.nodes() > 1 && !target.replicates()
        ? Optional.of(target.name() + " needs 'peer-ports' in its section 'node' for several nodes")
        : file.whyNoNodeStarts().filter(onThisMachine -> !docker);
  }
}
