package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.nemesis.Heal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The last phase of a trial: heals all faults, waits for the cluster, and reads everything. */
public final class FinalPhase {
  private static final long SETTLE_SECONDS = 30;

  private final RunningTrial trial;
  private final Heal heal;
  private final Liveness.Serving serving;
  private final Consumer<String> notice;
  private final Runnable done;
  private final List<String> remarks = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private ReplicaCheck.Result replicas = ReplicaCheck.Result.NONE;
  private String phase = "healing";

  /**
   * Prepares the phase.
   *
   * @param serving which nodes answer the final reads
   */
  public FinalPhase(
      RunningTrial trial,
      Heal heal,
      Liveness.Serving serving,
      Consumer<String> notice,
      Runnable done) {
    this.trial = trial;
    this.heal = heal;
    this.serving = serving;
    this.notice = notice;
    this.done = done;
  }

  /** Clients continue while faults are healed, so that the history shows the recovery. */
  public void begin() {
    trial.nemesis().stop(heal, () -> trial.clients().stop(this::settle));
  }

  /** Returns what it is doing, in the words of the progress line. */
  public String phase() {
    return phase;
  }

  /** Returns how the cluster failed to recover, as notes for the user. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  /** Returns the same as reasons why the verdict cannot be valid. */
  public List<Doubt> doubts() {
    return List.copyOf(doubts);
  }

  /** Returns how the nodes' own copies differ, if the target promises equal ones. */
  public Optional<ObservedViolation> violation() {
    return replicas.violation();
  }

  /** Returns the same in words, if it does not. */
  public Optional<String> warning() {
    return replicas.warning();
  }

  private void settle() {
    phase = "settling";
    Deployment deployment = trial.deployment();
    List<String> healed = heal.core(deployment.cluster().nodes());
    if (deployment instanceof SimulatedPrograms programs) {
      programs.retransmit();
      // To heal only a core is to claim that a majority serves.
      if (heal.lost().isEmpty() || trial.liveness().assumesMajority(trial.target())) {
        new Recovery(trial, healed)
            .await(failure -> {
              failure.ifPresent(trial.stalls()::stoppedForGood);
              readAll(healed);
            });
        return;
      }
    }
    // After the last heal no node is restarted, so do not wait for those that have exited.
    List<String> exited = deployment.exited().stream().filter(healed::contains).toList();
    if (!exited.isEmpty()) {
      notReady("not running after the last heal: " + String.join(" ", exited));
    }
    trial
        .readiness()
        .await(
            healed.stream().filter(node -> !exited.contains(node)).toList(),
            trial.scheduler().now() + TimeUnit.SECONDS.toNanos(SETTLE_SECONDS),
            () -> readAll(healed),
            unready -> {
              notReady(
                  "not ready %s s after the last heal: %s"
                      .formatted(SETTLE_SECONDS, String.join(" ", unready.keySet())));
              readAll(healed);
            });
  }

  private void notReady(String remark) {
    remarks.add(remark);
    doubts.add(Doubt.of("The cluster did not recover; " + remark + "."));
    notice.accept(remark + "; the final phase continues with the others");
  }

  private void readAll(List<String> healed) {
    phase = "final reads";
    List<String> nodes = RoleTarget.servingClients(trial.target(), healed);
    if (serving == Liveness.Serving.LEADER) {
      trial.clients().finishAtLeader(nodes, () -> checkReplicas(healed));
    } else {
      trial.clients().finish(nodes, () -> checkReplicas(healed));
    }
  }

  private void checkReplicas(List<String> healed) {
    boolean hasRecovered =
        doubts.isEmpty()
            && trial.stalls().failure().isEmpty()
            && trial.clients().unanswered().isEmpty();
    // A node that is lost for good may be the one from which the others copy.
    if (!hasRecovered || !heal.lost().isEmpty()) {
      comeToRest(healed);
      return;
    }
    phase = "catching up";
    ReplicaCheck.run(
        trial,
        result -> {
          replicas = result;
          result.doubt().ifPresent(doubts::add);
          comeToRest(healed);
        });
  }

  private void comeToRest(List<String> healed) {
    phase = "coming to rest";
    List<String> unanswered = trial.clients().unanswered();
    if (!unanswered.isEmpty()) {
      String remark =
          unanswered.size()
              + " final reads had no answer, so lost writes there would go unnoticed: "
              + String.join(", ", unanswered.subList(0, Math.min(3, unanswered.size())))
              + (unanswered.size() > 3 ? ", …" : "");
      remarks.add(remark);
      doubts.add(
          new Doubt(Doubt.Kind.FINAL_REQUESTS, "The cluster did not recover: " + remark + "."));
    }
    trial
        .deployment()
        .settled(healed, unanswered)
        .whenComplete((settled, failure) -> trial.scheduler().execute(done));
  }
}
