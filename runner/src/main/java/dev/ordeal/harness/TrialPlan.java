package dev.ordeal.harness;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.report.RunStore;
import dev.ordeal.runner.plan.TrialCommand;
import dev.ordeal.workload.WorkloadPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Everything that decides how a trial goes. {@link dev.ordeal.runner.plan.TrialOptions} has the
 * ranges and the text forms.
 *
 * @param name the trial's name, which is also its folder in the run store
 * @param target the system on trial
 * @param environment where its nodes run
 * @param nodes number of nodes, n1 to nN
 * @param workload what clients do
 * @param nemesis what goes wrong
 * @param heal which nodes recover when the time limit is reached; the others are lost for good
 * @param interval mean duration of a fault and of the pause between faults
 * @param timeLimit how long clients and nemesis are active
 * @param clients number of client threads
 * @param rate mean operations per second over all clients
 * @param clientTimeout time after which the outcome of an operation is unknown
 * @param checkTimeout time limit of the checker
 * @param seed the randomness of workload and nemesis
 * @param store the root of the run store; null to keep nothing
 * @param origin the command that repeats the trial if it is not one {@code ordeal test}; else null
 */
public record TrialPlan(
    String name,
    Target target,
    Environment environment,
    int nodes,
    WorkloadPlan workload,
    NemesisPlan nemesis,
    Heal heal,
    Duration interval,
    Duration timeLimit,
    int clients,
    double rate,
    Duration clientTimeout,
    Duration checkTimeout,
    long seed,
    Path store,
    String origin) {

  /** Rejects missing parts and a heal that leaves a group without a majority. */
  public TrialPlan {
    Objects.requireNonNull(target, "target");
    Objects.requireNonNull(environment, "environment");
    Objects.requireNonNull(workload, "workload");
    Objects.requireNonNull(nemesis, "nemesis");
    Objects.requireNonNull(heal, "heal");
    if (store != null) {
      RunStore.checkedName(name);
    }
    if (!heal.lost().isEmpty()) {
      List<String> names = target.nodeNames(nodes);
      heal.require(names, target.groups(names));
    }
  }

  /** Returns a trial with this plan's choices, to change some of them. */
  public Trial change() {
    return Trial.of(this);
  }

  /** Returns the same plan for a target that has other settings. */
  public TrialPlan with(Target newTarget) {
    return change().target(newTarget).plan();
  }

  /** Returns the same plan for another environment. */
  public TrialPlan with(Environment newEnvironment) {
    Map<String, Object> compose = new TreeMap<>(environment.settings());
    compose.keySet().retainAll(ComposeTarget.OPTIONS);
    Trial there = change().on(newEnvironment);
    boolean simulatesFile =
        newEnvironment instanceof SimEnvironment && compose.containsKey(DockerEnvironment.COMPOSE);
    return (simulatesFile ? there.environmentSettings(compose) : there).plan();
  }

  /** Returns the command that repeats the trial, with every option written out. */
  public String command() {
    return TrialCommand.of(this);
  }

  /** Returns what an environment needs to know to launch the cluster under a name. */
  public ClusterPlan cluster(String clusterName) {
    return new ClusterPlan(clusterName, nodeNames(), seed, workload.name(), nemesis.needs());
  }

  /** Returns the nodes' names, in order. */
  public List<String> nodeNames() {
    return target.nodeNames(nodes);
  }
}
