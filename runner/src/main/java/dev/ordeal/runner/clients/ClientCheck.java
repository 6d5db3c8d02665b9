package dev.ordeal.runner.clients;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks the client of a {@link CheckedTarget} against the model, one operation at a time and
 * outside the history. Runs in the scheduler's thread.
 *
 * <p>The cluster may still be forming, and only some nodes may take writes. So after an error the
 * check begins anew, with the next node and new keys. One node that passes is enough.
 */
public final class ClientCheck {
  private static final long PAUSE_NANOS = 300_000_000L;
  private static final long OPERATION_NANOS = 15_000_000_000L;
  private static final long NOTICE_NANOS = 5_000_000_000L;

  /** The number of wrong answers that fails the check; repeated ones are not an accident. */
  private static final int WRONG_MAX = 3;

  private static final CheckStep SETUP =
      new CheckStep(
          new Operation(CheckedTarget.SETUP, null, null), CheckStep.Expectation.SUCCESS, null);

  private final Scheduler scheduler;
  private final Deployment deployment;
  private final Target target;
  private final Workload workload;
  private final Consumer<String> notice;
  private final Consumer<Optional<String>> whenOver;
  private final long begunNanos;
  private final LoginWatch logins = new LoginWatch();
  private int attempts;
  private int wrong;
  private boolean noticed;
  private boolean closed;
  private Optional<Attempt> attempt = Optional.empty();
  private boolean setUp;
  private boolean attemptFailed;
  private String setupProblem = "";

  /** The problem of the attempt that got furthest, which is the most informative. */
  private String problem = "";

  private int furthest;

  /**
   * A series of steps through one node.
   *
   * @param own the target's client
   * @param client executes the steps through {@code own}
   */
  private record Attempt(String node, Client own, Client client, List<CheckStep> steps) {}

  /**
   * Prepares a check.
   *
   * @param whenOver gets why the client has failed, in one line; empty if it has passed
   */
  public ClientCheck(
      Scheduler scheduler,
      Deployment deployment,
      Target target,
      Workload workload,
      Consumer<String> notice,
      Consumer<Optional<String>> whenOver) {
    this.scheduler = scheduler;
    this.deployment = deployment;
    this.target = target;
    this.workload = workload;
    this.notice = notice;
    this.whenOver = whenOver;
    this.begunNanos = scheduler.now();
    this.setUp = !target.functions().contains(CheckedTarget.SETUP);
  }

  /** Begins an attempt. */
  public void begin() {
    if (closed) {
      return;
    }
    attempt.ifPresent(last -> last.client().close());
    List<String> nodes = RoleTarget.servingClients(target, deployment.cluster().nodes());
    String node = nodes.get(attempts % nodes.size());
    // The process number is far from those that the trial uses.
    Client own = deployment.client(Integer.MAX_VALUE - attempts, node);
    Client client =
        WorkloadClients.isDirect(target, workload)
            ? WorkloadClients.of(target, workload, own)
            : own;
    List<CheckStep> steps = new ArrayList<>(setUp ? List.of() : List.of(SETUP));
    steps.addAll(CheckStep.of(target, workload, "check" + attempts++));
    attempt = Optional.of(new Attempt(node, own, client, steps));
    attemptFailed = false;
    take(attempt.get(), 0);
  }

  public void close() {
    closed = true;
    attempt.ifPresent(last -> last.client().close());
    attempt = Optional.empty();
  }

  private void take(Attempt running, int number) {
    if (closed) {
      return;
    }
    if (number == running.steps().size()) {
      end(Optional.empty());
      return;
    }
    Operation operation = running.steps().get(number).operation();
    boolean[] heard = new boolean[1];
    Consumer<Completion> once =
        completion -> {
          if (!heard[0] && !closed) {
            heard[0] = true;
            judge(running, number, completion);
          }
        };
    long limit = Math.min(OPERATION_NANOS, target.startLimit().toNanos());
    scheduler.schedule(
        scheduler.now() + limit, () -> once.accept(Completion.info(null, "no answer in time")));
    running
        .client()
        .invoke(operation)
        .exceptionally(failure -> Completion.info(null, failure.toString()))
        .thenAccept(completion -> scheduler.execute(() -> once.accept(completion)));
  }

  private void judge(Attempt running, int number, Completion completion) {
    CheckStep step = running.steps().get(number);
    CheckStep.Judgement judgement = step.judge(completion);
    if (judgement == CheckStep.Judgement.RIGHT) {
      if (step.equals(SETUP)) {
        setUp = true;
        setupProblem = "";
      }
      take(running, number + 1);
      return;
    }
    String words = "on " + running.node() + ", " + step.words(completion) + exchange(running);
    // Only the first error counts: the setup that has failed may be what creates the user.
    if (!attemptFailed && logins.keepsRefusing(running.node(), words, scheduler.now())) {
      end(Optional.of(words));
      return;
    }
    attemptFailed = true;
    if (step.equals(SETUP) && running.steps().size() > 1) {
      // An earlier trial or attempt may have done the setup; the other steps will tell.
      setupProblem = setupProblem.isEmpty() ? ". Before that, " + words : setupProblem;
      take(running, 1);
      return;
    }
    int reached = running.steps().get(0).equals(SETUP) ? number : number + 1;
    if (reached >= furthest) {
      furthest = reached;
      problem = words;
    }
    if (judgement == CheckStep.Judgement.WRONG && ++wrong == WRONG_MAX) {
      end(Optional.of(words));
    } else {
      retry(judgement == CheckStep.Judgement.STALE ? () -> take(running, number) : this::begin);
    }
  }

  private void retry(Runnable again) {
    long spent = scheduler.now() - begunNanos;
    if (spent >= target.startLimit().toNanos()) {
      end(Optional.of(problem + setupProblem));
      return;
    }
    if (spent >= NOTICE_NANOS && !noticed) {
      noticed = true;
      notice.accept(
          "the client has not passed its check yet, and has %d s for it: %s"
              .formatted(target.startLimit().toSeconds(), problem + setupProblem));
    }
    scheduler.schedule(scheduler.now() + PAUSE_NANOS, again);
  }

  private static String exchange(Attempt running) {
    return running.own() instanceof CheckedTarget.Witness witness
            && !witness.lastExchange().isEmpty()
        ? "; " + witness.lastExchange()
        : "";
  }

  private void end(Optional<String> why) {
    close();
    whenOver.accept(
        why.map(words ->
            "the client of %s fails without any fault: %s"
                    .formatted(target.name(), words.replaceAll("\\s+", " "))
                + otherCauses()));
  }

  /** Describes a simulated node that has ended, or else the first one. */
  private String otherCauses() {
    if (!(deployment instanceof SimulatedPrograms programs)) {
      return "";
    }
    List<String> exited = deployment.exited();
    return ". "
        + programs.symptoms((exited.isEmpty() ? deployment.cluster().nodes() : exited).get(0));
  }
}
