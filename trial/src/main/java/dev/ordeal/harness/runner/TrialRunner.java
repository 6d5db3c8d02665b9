package dev.ordeal.harness.runner;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.Liveness;
import dev.ordeal.harness.environment.Liveness.Serving;
import dev.ordeal.harness.environment.ObservedViolation;
import dev.ordeal.harness.environment.SimulatedPrograms;
import dev.ordeal.harness.environment.Trace;
import dev.ordeal.harness.environment.Unready;
import dev.ordeal.harness.environment.jvm.JvmDeployment;
import dev.ordeal.harness.log.Log;
import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.harness.target.file.TargetFile;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.history.EventType;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.simulator.race.RaceReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a trial on a launched cluster, in the scheduler's thread: await readiness, run clients and
 * nemesis, heal, await readiness again, final phase. It does not depend on the environment.
 */
final class TrialRunner {
  private static final long PROGRESS_NANOS = 1_000_000_000L;
  private static final long NOTICE_NANOS = 5_000_000_000L;

  /**
   * The limits of a run.
   *
   * @param clients client threads
   * @param timeLimitNanos how long clients and nemesis are active
   * @param clientTimeoutNanos time after which the outcome of an operation is unknown
   * @param readyNanos how long the cluster may take to become ready
   * @param settleNanos how long it may take to become ready again after the last fault
   */
  record Limits(
      int clients,
      long timeLimitNanos,
      long clientTimeoutNanos,
      long readyNanos,
      long settleNanos,
      Liveness liveness) {
    private static final long SETTLE_NANOS = 30_000_000_000L;

    static Limits of(TrialPlan plan) {
      return new Limits(
          plan.clients(),
          plan.timeLimit().toNanos(),
          plan.clientTimeout().toNanos(),
          plan.target().startLimit().toNanos(),
          SETTLE_NANOS,
          Liveness.of(plan.environment()));
    }
  }

  private static final Log LOG = Log.of(TrialRunner.class);

  private final Scheduler scheduler;
  private final Target target;
  private final Deployment deployment;
  private final HistoryWriter history;
  private final TrialScript script;
  private final Limits limits;
  private final TrialListener listener;
  private final Consumer<TrialException> whenOver;
  private Map<String, String> leaders = Map.of();
  private List<String> healed = List.of();
  private String phase = "awaiting readiness";
  private Recorder recorder;
  private ClientThreads clients;
  private NemesisProcess nemesis;
  private Optional<Walker> walker = Optional.empty();
  private Runnable stopDirector = () -> {};
  private Supplier<Course> driven = () -> Course.of(List.of());
  private Optional<ClientCheck> check = Optional.empty();
  private final Traps traps;
  private final FileJournal journal = new FileJournal();
  private final Readiness readiness;
  private final LoginWatch logins = new LoginWatch();
  private final Stalls stalls;
  private final List<String> remarks = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final List<ObservedViolation> standstills = new ArrayList<>();
  private boolean over;

  /**
   * Prepares a run.
   *
   * @param whenOver called once at the end, with null or the reason for giving up
   */
  TrialRunner(
      Scheduler scheduler,
      Target target,
      Deployment deployment,
      HistoryWriter history,
      TrialScript script,
      Limits limits,
      TrialListener listener,
      Consumer<TrialException> whenOver) {
    this.scheduler = scheduler;
    this.target = target;
    this.deployment = deployment;
    this.history = history;
    this.script = script;
    this.limits = limits;
    this.listener = listener;
    this.whenOver = whenOver;
    this.readiness = new Readiness(scheduler, deployment, () -> over);
    this.stalls = new Stalls(limits.liveness(), deployment);
    this.traps = new Traps(deployment.cluster().nodes());
  }

  /** Begins; call in the scheduler's thread. */
  void begin() {
    if (deployment instanceof SimulatedPrograms programs) {
      if (!script.inspection().equals(Inspection.NONE)) {
        programs.watch(
            event -> {
              if (deployment.cluster().nodes().contains(event.host())) {
                journal.note(event, scheduler.now());
              }
              return traps.test(event);
            });
      } else if (script.walk().isPresent()) {
        programs.watch(traps);
      }
    }
    tick();
    healed = deployment.cluster().nodes();
    if (TargetFile.hasBuiltInClient(target)) { // Its probe may create what the client needs.
      awaitReadiness(scheduler.now() + limits.readyNanos(), () -> checkClient(this::run));
    } else if (target instanceof CheckedTarget
        && (deployment.trace().isEmpty() || TargetFile.describes(target))
        && !over) {
      checkClient(this::awaitReadiness);
    } else {
      awaitReadiness();
    }
  }

  private void checkClient(Runnable passed) {
    phase = "checking the client";
    check =
        Optional.of(
            new ClientCheck(
                scheduler,
                deployment,
                target,
                script.workload(),
                listener::said,
                why ->
                    why.ifPresentOrElse(
                        words -> finish(new TrialException(TrialException.Kind.REFUSED, words)),
                        passed)));
    check.get().begin();
  }

  private void awaitReadiness() {
    phase = "awaiting readiness";
    long deadline = scheduler.now() + limits.readyNanos();
    if (check.isEmpty() || limits.readyNanos() <= NOTICE_NANOS) {
      awaitReadiness(deadline, this::run);
      return;
    }
    // The client works, so a long wait is probably a mistake in what counts as ready.
    readiness.await(
        healed,
        endOfWaiting(scheduler.now() + NOTICE_NANOS),
        this::run,
        unready -> {
          listener.said("not ready yet: " + Unready.text(unready));
          awaitReadiness(deadline, this::run);
        });
  }

  private void awaitReadiness(long deadline, Runnable ready) {
    readiness.await(
        healed,
        endOfWaiting(deadline),
        ready,
        unready -> {
          String why = Unready.text(unready);
          if (RefusedLogin.isIn(why)) {
            finish(new TrialException(TrialException.Kind.REFUSED, why.replaceAll("\\s+", " ")));
          } else if (deployment instanceof SimulatedPrograms programs) {
            listener.said("not ready yet, waiting ten times as long: " + why);
            programs.extendBudget(Liveness.CONFIRMING_FACTOR);
            awaitLateStart(ready);
          } else {
            neverReady(unready, limits.readyNanos());
          }
        });
  }

  /**
   * A search counts a cluster that never starts as a failure, so a slow one must not look like it.
   */
  private void awaitLateStart(Runnable ready) {
    long limit = Liveness.CONFIRMING_FACTOR * limits.readyNanos();
    readiness.await(
        healed,
        scheduler.now(),
        () -> {
          stalls.startedLate(scheduler.now());
          ready.run();
        },
        unready -> {
          if (scheduler.now() < limit) {
            scheduler.schedule(scheduler.now() + NOTICE_NANOS, () -> awaitLateStart(ready));
          } else {
            neverReady(unready, limit);
          }
        });
  }

  private Predicate<Map<String, String>> endOfWaiting(long deadline) {
    return unready -> scheduler.now() >= deadline || logins.keepsRefusing(unready, scheduler.now());
  }

  private void neverReady(Map<String, String> unready, long nanos) {
    List<String> endings = deployment.endings();
    String why =
        "the cluster did not become ready within "
            + nanos / 1_000_000_000L
            + " s ("
            + Unready.text(unready)
            + ")"
            + (endings.isEmpty() ? "" : "; " + endings.get(0))
            + blame(List.copyOf(unready.keySet()))
            + "; see the nodes' logs";
    finish(new TrialException(TrialException.Kind.NEVER_READY, why));
  }

  private String blame(List<String> nodes) {
    return deployment instanceof SimulatedPrograms programs && !nodes.isEmpty()
        ? ". " + programs.blame(nodes.get(0))
        : "";
  }

  /** Returns when clients and nemesis began, in the scheduler's time; 0 before. */
  long begunAtNanos() {
    return recorder == null ? 0 : recorder.schedulerTime(0);
  }

  Traps traps() {
    return traps;
  }

  /** Returns whether clients and nemesis have begun. */
  boolean isBegun() {
    return recorder != null;
  }

  /** Gives up, as on Ctrl-C; the history so far is kept. */
  void interrupt() {
    finish(new TrialException(TrialException.Kind.INTERRUPTED, "interrupted"));
  }

  /** Notes that the loop has ended early. What was seen until then still counts. */
  void cutShort(String why) {
    doubts.add(0, TrialVerdicts.GIVEN_UP + why + ".");
  }

  /** Ends the trial as it is, with all faults in force, because its history is invalid already. */
  void stopAtViolation() {
    if (!over) {
      remarks.add("stopped at the first wrong answer, with all faults in force");
      finish(null);
    }
  }

  private void stopAsAsked() {
    if (!over) {
      String when = Phrases.seconds(script.inspection().untilNanos());
      remarks.add("stopped at " + when + " with all faults in force; nodes/ has the files of then");
      doubts.add(0, "The trial was stopped at " + when + ".");
      finish(null);
    }
  }

  /** Returns what the nodes of an inspected trial did to their files. */
  FileJournal journal() {
    return journal;
  }

  private void run() {
    phase = "running";
    recorder = new Recorder(history, scheduler);
    listener.began(scheduler.now());
    deployment.version().thenAccept(this::version);
    nemesis = new NemesisProcess(scheduler, recorder, deployment.cluster(), script.schedule());
    if (script.inspection().stops()) {
      scheduler.schedule(scheduler.now() + script.inspection().untilNanos(), this::stopAsAsked);
    }
    if (target instanceof SelfDriven test && deployment instanceof JvmDeployment programs) {
      TestStage stage =
          new TestStage(
              programs,
              recorder,
              readiness,
              new WalkFaults(nemesis, deployment),
              script,
              limits.timeLimitNanos());
      driven = test.drive(stage, () -> scheduler.execute(() -> finish(null)));
      return;
    }
    LOG.info("clients and nemesis begin at {} ns of the environment's time", scheduler.now());
    clients =
        new ClientThreads(
            scheduler,
            recorder,
            deployment,
            RoleTarget.servingClients(target, deployment.cluster().nodes()),
            client -> WorkloadClients.of(target, script.workload(), client),
            limits.clients(),
            this::timeoutNanos,
            script.workload().generator(),
            script.workload().finalGenerator());

    if (script.director().isPresent()) {
      stopDirector =
          new Stage(scheduler, deployment, clients, nemesis, doubts::add)
              .begin(script.director().get(), this::heal, () -> finish(null));
      return;
    }
    if (script.walk().isPresent()) {
      walk(script.walk().get());
      return;
    }
    clients.begin(() -> {});
    nemesis.begin();
    scheduler.schedule(scheduler.now() + limits.timeLimitNanos(), this::heal);
  }

  private void walk(Walk walk) {
    Walker.Parts parts =
        new Walker.Parts(
            scheduler,
            recorder,
            target,
            deployment,
            new WalkFaults(nemesis, deployment),
            new WalkClients(clients, script.workload()),
            traps,
            limits.liveness(),
            stalls);
    walker = Optional.of(new Walker(parts, walk, this::stopped));
    if (!walk.drivesClients()) {
      clients.begin(() -> {});
    }
    walker.get().begin(limits.timeLimitNanos(), this::walked);
  }

  /**
   * A cluster that has stopped for good, or lacks a member, would only let the final phase wait
   * once more.
   */
  private void walked() {
    if (standstills.isEmpty() && walker.orElseThrow().hasAllMembers()) {
      heal();
    } else {
      finish(null);
    }
  }

  /** In real time, a cluster that has stopped for good cannot be told from a slow machine. */
  private void stopped(Violation standstill) {
    Optional<Trace> trace = deployment.trace();
    if (trace.isPresent()) {
      standstills.add(new ObservedViolation(standstill, scheduler.now(), trace.get().events()));
    } else {
      doubts.add("The cluster did not recover: " + standstill.observed() + ".");
    }
  }

  /** Returns what was seen besides the history; call it when the trial is over. */
  Course course() {
    Course walked = walker.map(Walker::course).orElseGet(driven);
    Optional<SimulatedPrograms> programs =
        Optional.of(deployment)
            .filter(SimulatedPrograms.class::isInstance)
            .map(SimulatedPrograms.class::cast);
    return new Course(
        Stream.concat(deployment.violations().stream(), standstills.stream().limit(1))
            .map(each -> each.since(begunAtNanos()))
            .toList(),
        Stream.of(
                doubts,
                walked.doubts(),
                programs.map(SimulatedPrograms::missedSwitches).orElse(List.of()))
            .flatMap(List::stream)
            .toList(),
        walked.steps(),
        walked.eventKinds(),
        walked.struckKinds(),
        stalls.lateRecoveries(),
        serving(),
        programs.map(SimulatedPrograms::races).orElse(RaceReport.NONE));
  }

  private long timeoutNanos(String function) {
    Duration own = script.workload().timeouts().get(function);
    return own == null ? limits.clientTimeoutNanos() : own.toNanos();
  }

  private void version(String version) {
    if (!version.isEmpty()) {
      scheduler.execute(() -> listener.version(version));
    }
  }

  /** Clients continue while faults are healed, so that the history shows the recovery. */
  private void heal() {
    if (!over) {
      phase = "healing";
      walker.ifPresent(Walker::close);
      nemesis.stop(script.heal(), () -> clients.stop(this::settle));
    }
  }

  private void settle() {
    phase = "settling";
    healed = script.heal().core(deployment.cluster().nodes());
    if (deployment instanceof SimulatedPrograms programs) {
      programs.retransmit();
    }
    boolean promised = limits.liveness().isOwed(target, script.heal().lost().size());
    if (deployment instanceof SimulatedPrograms && promised) {
      new Recovery(scheduler, deployment, readiness, stalls, healed)
          .await(
              standstill -> {
                standstill.ifPresent(this::stopped);
                finalPhase();
              });
      return;
    }
    // After the last heal no node is restarted, so do not wait for those that have exited.
    List<String> exited = deployment.exited().stream().filter(healed::contains).toList();
    if (!exited.isEmpty()) {
      notReady("not running after the last heal: " + String.join(" ", exited));
    }
    long deadline = scheduler.now() + limits.settleNanos();
    readiness.await(
        healed.stream().filter(node -> !exited.contains(node)).toList(),
        deadline,
        this::finalPhase,
        unready -> {
          notReady(
              "not ready "
                  + limits.settleNanos() / 1_000_000_000L
                  + " s after the last heal: "
                  + String.join(" ", unready.keySet()));
          finalPhase();
        });
  }

  private void notReady(String remark) {
    remarks.add(remark);
    doubts.add("The cluster did not recover; " + remark + ".");
    listener.said(remark + "; the final phase continues with the others");
  }

  /** Data that no final read returned may be lost without the history showing it. */
  private void remark(List<String> unanswered) {
    if (!unanswered.isEmpty()) {
      remarks.add(
          unanswered.size()
              + " final reads had no answer, so lost writes there would go unnoticed: "
              + String.join(", ", unanswered.subList(0, Math.min(3, unanswered.size())))
              + (unanswered.size() > 3 ? ", …" : ""));
      doubts.add("The cluster did not recover: " + remarks.get(remarks.size() - 1) + ".");
    }
  }

  /** Returns observations that weaken the verdict, in words. */
  List<String> remarks() {
    return Stream.of(
            walker.map(Walker::remarks).orElse(List.of()),
            Optional.ofNullable(nemesis).map(NemesisProcess::remarks).orElse(List.of()),
            stalls.lateRecoveries(),
            remarks)
        .flatMap(List::stream)
        .toList();
  }

  private void finalPhase() {
    phase = "final reads";
    List<String> nodes = RoleTarget.servingClients(target, healed);
    if (serving() == Serving.LEADER) {
      clients.finishAtLeader(nodes, this::comeToRest);
    } else {
      clients.finish(nodes, this::comeToRest);
    }
  }

  private Serving serving() {
    return walker.map(Walker::serving).orElse(limits.liveness().serving());
  }

  private void comeToRest() {
    phase = "coming to rest";
    List<String> unanswered = clients.unanswered();
    remark(unanswered);
    deployment
        .settled(healed, unanswered)
        .whenComplete((done, failure) -> scheduler.execute(() -> finish(null)));
  }

  private void finish(TrialException why) {
    if (!over) {
      over = true;
      check.ifPresent(ClientCheck::close);
      if (clients != null) {
        walker.ifPresent(Walker::close);
        stopDirector.run();
        clients.close();
      }
      if (nemesis != null) {
        nemesis.close();
      }
      whenOver.accept(why);
    }
  }

  private void tick() {
    if (!over && deployment.isBroken()) {
      finish(null);
    }
    if (!over && recorder == null && !deployment.endings().isEmpty()) {
      String ending = deployment.endings().get(0);
      finish(
          new TrialException(
              TrialException.Kind.NEVER_READY,
              "the cluster cannot become ready: "
                  + ending
                  + blame(deployment.exited())
                  + "; see the nodes' logs"));
    }
    if (over) {
      return;
    }
    listener.progress(progress());
    // Asking simulated programs would cost more than all operations of a walk.
    boolean steered = script.walk().isPresent() || target instanceof SelfDriven;
    if (!steered || !(deployment instanceof SimulatedPrograms)) {
      deployment
          .cluster()
          .leaders()
          .whenComplete(
              (answer, failure) ->
                  scheduler.execute(
                      () -> leaders = answer == null ? Map.of() : Map.copyOf(answer)));
    }
    scheduler.schedule(scheduler.now() + PROGRESS_NANOS, this::tick);
  }

  private Progress progress() {
    if (recorder == null) {
      return new Progress(phase, 0, 0, 0, 0, 0, List.of(), leaders);
    }
    return new Progress(
        phase,
        recorder.now(),
        recorder.count(EventType.INVOKE),
        recorder.count(EventType.OK),
        recorder.count(EventType.FAIL),
        recorder.count(EventType.INFO),
        nemesis.inForce(),
        leaders);
  }
}
