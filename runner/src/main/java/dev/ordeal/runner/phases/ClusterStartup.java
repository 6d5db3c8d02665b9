package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.Unready;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.clients.ClientCheck;
import dev.ordeal.runner.clients.LoginWatch;
import dev.ordeal.targetapi.file.FormingClient;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The first phase of a trial: checks the target's client, and waits until all nodes are ready. */
public final class ClusterStartup {
  private static final long POLL_NANOS = 100_000_000L;
  private static final long NOTICE_NANOS = 5_000_000_000L;

  /** Until then, errors in a log are mostly those of nodes that wait for each other. */
  private static final long LONG_NANOS = 20_000_000_000L;

  private final Scheduler scheduler;
  private final Deployment deployment;
  private final Readiness readiness;
  private final Stalls stalls;
  private final long limitNanos;
  private final Consumer<String> notice;
  private final Consumer<TrialException> giveUp;
  private final LoginWatch logins = new LoginWatch();
  private Optional<ClientCheck> check = Optional.empty();

  /** It stays open for the whole trial, since steps also follow a node's later starts. */
  private Optional<Client> forming = Optional.empty();

  private Optional<String> unfinishedStep = Optional.empty();
  private boolean isForming;
  private boolean isCheckingClient;
  private boolean hasExplained;

  /**
   * Prepares the phase.
   *
   * @param limitNanos how long the cluster may take to become ready
   */
  public ClusterStartup(
      Scheduler scheduler,
      Deployment deployment,
      Readiness readiness,
      Stalls stalls,
      long limitNanos,
      Consumer<String> notice,
      Consumer<TrialException> giveUp) {
    this.scheduler = scheduler;
    this.deployment = deployment;
    this.readiness = readiness;
    this.stalls = stalls;
    this.limitNanos = limitNanos;
    this.notice = notice;
    this.giveUp = giveUp;
  }

  /** Begins, and runs {@code ready} once clients can begin. */
  public void begin(Target target, Workload workload, Runnable ready) {
    Target clients = ServicesTarget.clientsOf(target);
    // A target file's first requests come before any probe, and may need a job of Compose.
    Optional<String> pending =
        TargetFile.describes(clients) && deployment instanceof SimulatedPrograms programs
            ? programs.pendingStart()
            : Optional.empty();
    if (pending.isPresent() && scheduler.now() >= Liveness.CONFIRMING_FACTOR * limitNanos) {
      neverReady("the services did not start: " + pending.get(), List.of());
    } else if (pending.isPresent()) {
      scheduler.schedule(scheduler.now() + POLL_NANOS, () -> begin(target, workload, ready));
    } else if (TargetFile.formsCluster(clients)) {
      List<String> nodes = RoleTarget.servingClients(target, deployment.cluster().nodes());
      forming = Optional.of(deployment.client(FormingClient.PROCESS, nodes.getFirst()));
      setUp(
          FormingClient.FORM,
          () -> awaitService(target, workload, () -> setUp(FormingClient.FIND_LEADER, ready)));
    } else {
      awaitService(target, workload, ready);
    }
  }

  private void setUp(Operation operation, Runnable then) {
    isForming = true;
    forming.ifPresent(client ->
        client
            .invoke(operation)
            .exceptionally(problem -> Completion.fail(null, problem.toString()))
            .thenAccept(done -> scheduler.execute(() -> afterSetUp(done, then))));
  }

  private void afterSetUp(Completion done, Runnable then) {
    isForming = false;
    if (forming.isPresent() && done.type() == EventType.OK) {
      then.run();
    } else if (forming.isPresent()) {
      refuse(done.error());
    }
  }

  private void awaitService(Target target, Workload workload, Runnable ready) {
    Target clients = ServicesTarget.clientsOf(target);
    if (TargetFile.hasBuiltInClient(clients)) { // Its probe may create what the client needs.
      awaitNodes(scheduler.now() + limitNanos, () -> checkClient(target, workload, ready));
    } else if (TargetAbilities.of(target).has(CheckedTarget.class)
        && (deployment.trace().isEmpty() || TargetFile.describes(clients))) {
      checkClient(target, workload, () -> awaitNodesAfterCheck(ready));
    } else {
      awaitNodes(scheduler.now() + limitNanos, ready);
    }
  }

  /** Returns what it waits for, in the words of the progress line. */
  public String phase() {
    if (isForming) {
      return "forming the cluster";
    }
    return isCheckingClient ? "checking the client" : "awaiting readiness";
  }

  /**
   * Gives up if a node has exited, since nothing restarts it in this phase, and explains a long
   * wait.
   */
  public void watch() {
    if (!hasExplained
        && scheduler.now() >= LONG_NANOS
        && deployment instanceof SimulatedPrograms programs) {
      hasExplained = true;
      programs
          .wrongDate()
          .or(programs::lastError)
          .ifPresent(words -> notice.accept("still %s; %s".formatted(phase(), words)));
    }
    if (!deployment.endings().isEmpty()) {
      neverReady(
          "the cluster cannot become ready: " + deployment.endings().get(0), deployment.exited());
    }
  }

  /** Says which step after a node's start had not succeeded when the trial ended. */
  public Optional<String> unfinishedStep() {
    return unfinishedStep;
  }

  public void close() {
    if (forming.orElse(null) instanceof CheckedTarget.Witness steps) {
      unfinishedStep = Optional.of(steps.lastExchange()).filter(words -> !words.isEmpty());
    }
    forming.ifPresent(Client::close);
    forming = Optional.empty();
    check.ifPresent(ClientCheck::close);
  }

  private void checkClient(Target target, Workload workload, Runnable passed) {
    isCheckingClient = true;
    check =
        Optional.of(
            new ClientCheck(
                scheduler,
                deployment,
                target,
                workload,
                notice,
                why -> why.ifPresentOrElse(this::refuse, passed)));
    check.get().begin();
  }

  /** The client works, so a long wait is probably a mistake in what counts as ready. */
  private void awaitNodesAfterCheck(Runnable ready) {
    isCheckingClient = false;
    long deadline = scheduler.now() + limitNanos;
    if (limitNanos <= NOTICE_NANOS) {
      awaitNodes(deadline, ready);
      return;
    }
    readiness.await(
        deployment.cluster().nodes(),
        endOfWaiting(scheduler.now() + NOTICE_NANOS),
        ready,
        unready -> {
          notice.accept("not ready yet: " + Unready.text(unready));
          awaitNodes(deadline, ready);
        });
  }

  private void awaitNodes(long deadline, Runnable ready) {
    readiness.await(
        deployment.cluster().nodes(),
        endOfWaiting(deadline),
        ready,
        unready -> {
          String why = Unready.text(unready);
          if (RefusedLogin.isIn(why)) {
            refuse(why.replaceAll("\\s+", " "));
          } else if (deployment instanceof SimulatedPrograms programs && wrongDate().isEmpty()) {
            notice.accept("not ready yet, waiting ten times as long: " + why);
            programs.extendBudget(Liveness.CONFIRMING_FACTOR);
            awaitLateStart(ready);
          } else {
            timeOut(unready, limitNanos);
          }
        });
  }

  /**
   * A search counts a cluster that never starts as a failure, so a slow one must not look like it.
   */
  private void awaitLateStart(Runnable ready) {
    long limit = Liveness.CONFIRMING_FACTOR * limitNanos;
    readiness.await(
        deployment.cluster().nodes(),
        scheduler.now(),
        () -> {
          stalls.startedLate(scheduler.now());
          ready.run();
        },
        unready -> {
          if (scheduler.now() < limit) {
            scheduler.schedule(scheduler.now() + NOTICE_NANOS, () -> awaitLateStart(ready));
          } else {
            timeOut(unready, limit);
          }
        });
  }

  private Predicate<Map<String, String>> endOfWaiting(long deadline) {
    return unready -> scheduler.now() >= deadline || logins.keepsRefusing(unready, scheduler.now());
  }

  private void refuse(String why) {
    giveUp.accept(new TrialException(TrialException.Kind.REFUSED, withDate(why)));
  }

  private void timeOut(Map<String, String> unready, long nanos) {
    List<String> endings = deployment.endings();
    neverReady(
        "the cluster did not become ready within "
            + nanos / 1_000_000_000L
            + " s ("
            + Unready.text(unready)
            + ")"
            + (endings.isEmpty() ? "" : "; " + endings.get(0)),
        List.copyOf(unready.keySet()));
  }

  private void neverReady(String why, List<String> nodes) {
    String blame =
        deployment instanceof SimulatedPrograms programs && !nodes.isEmpty()
            ? ". " + programs.symptoms(nodes.get(0))
            : "";
    giveUp.accept(new TrialException(TrialException.Kind.NEVER_READY, withDate(why + blame)));
  }

  private Optional<String> wrongDate() {
    return deployment instanceof SimulatedPrograms programs
        ? programs.wrongDate()
        : Optional.empty();
  }

  private String withDate(String message) {
    return message + wrongDate().map(words -> "; " + words).orElse("");
  }
}
