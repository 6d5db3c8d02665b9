package dev.ordeal.runner;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.harness.Progress;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.EventType;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.search.Connection;
import dev.ordeal.runner.phases.ClientThreads;
import dev.ordeal.runner.phases.ClusterStartup;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.FileJournal;
import dev.ordeal.runner.phases.FinalPhase;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.phases.NemesisProcess;
import dev.ordeal.runner.phases.ProgramStarts;
import dev.ordeal.runner.phases.Readiness;
import dev.ordeal.runner.phases.Recorder;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.phases.Stalls;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.race.RaceReport;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes a launched cluster through the phases of a trial, in the scheduler's thread: {@link
 * ClusterStartup}, the script's {@link Driver}, and the {@link FinalPhase}.
 */
final class TrialRunner {
  private static final Log LOG = Log.of(TrialRunner.class);
  private static final long PROGRESS_NANOS = 1_000_000_000L;

  private final TrialPlan plan;
  private final TrialScript script;
  private final Deployment deployment;
  private final Scheduler scheduler;
  private final HistoryWriter history;
  private final TrialListener listener;
  private final Consumer<TrialException> whenOver;
  private final Readiness readiness;
  private final Stalls stalls;
  private final ClusterStartup startup;
  private final ProgramStarts clientPrograms;
  private final Driver driver;
  private final FileJournal journal = new FileJournal();

  private final List<String> remarks = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private Optional<RunningTrial> running = Optional.empty();
  private Optional<FinalPhase> finalPhase = Optional.empty();
  private Map<String, String> leaders = Map.of();
  private boolean over;

  /**
   * Prepares a run.
   *
   * @param whenOver called once at the end, with null or the reason for giving up
   */
  TrialRunner(
      TrialPlan plan,
      TrialScript script,
      Deployment deployment,
      HistoryWriter history,
      TrialListener listener,
      Consumer<TrialException> whenOver) {
    this.plan = plan;
    this.script = script;
    this.deployment = deployment;
    this.scheduler = deployment.loop();
    this.history = history;
    this.listener = listener;
    this.whenOver = whenOver;
    this.readiness = new Readiness(scheduler, deployment, () -> over);
    this.stalls = new Stalls(Liveness.of(plan.environment()), deployment);
    long startNanos = plan.target().startLimit().toNanos();
    this.startup =
        new ClusterStartup(
            scheduler, deployment, readiness, stalls, startNanos, listener::said, this::finish);
    this.clientPrograms = new ProgramStarts(deployment, plan);
    this.driver = script.driver(plan, deployment);
  }

  /** Begins; call in the scheduler's thread. */
  void begin() {
    if (deployment instanceof SimulatedPrograms programs
        && (driver.followsEvents() || isInspected())) {
      programs.watch(this::hear);
    }
    if (script.walk().filter(Walk::interruptsStart).isPresent()) {
      drive();
      tick();
      return;
    }
    tick();
    if (!over) {
      driver.awaitSetup(
          scheduler,
          listener::said,
          () ->
              startup.begin(
                  plan.target(), script.workload(), () -> clientPrograms.begin(this::drive)));
    }
  }

  private boolean isInspected() {
    return !script.inspection().equals(Inspection.NONE);
  }

  /** Hears an event of a simulated program, as {@link Driver#hear} does. */
  boolean hear(ProgramEvent event) {
    if (isInspected() && deployment.cluster().nodes().contains(event.host())) {
      journal.note(event, scheduler.now());
    }
    return driver.hear(event);
  }

  private void drive() {
    Recorder recorder = new Recorder(history, scheduler);
    Workload workload = script.workload();
    RunningTrial trial =
        new RunningTrial(
            scheduler,
            plan.target(),
            workload,
            deployment,
            recorder,
            new ClientThreads(scheduler, recorder, deployment, plan, workload, clientPrograms),
            new NemesisProcess(scheduler, recorder, deployment.cluster()),
            readiness,
            stalls,
            Liveness.of(plan.environment()),
            plan.timeLimit().toNanos());
    running = Optional.of(trial);
    listener.began(scheduler.now());
    deployment.version().thenAccept(this::version);
    if (script.inspection().stops()) {
      scheduler.schedule(scheduler.now() + script.inspection().untilNanos(), this::stopAsAsked);
    }
    // Each run of a simulation test begins at 0, and would print this in the user's build.
    if (scheduler.now() != 0) {
      LOG.info("clients and nemesis begin at {} ns of the environment's time", scheduler.now());
    }
    driver.start(trial, () -> heal(trial), () -> finish(null));
  }

  private void version(String version) {
    if (!version.isEmpty()) {
      scheduler.execute(() -> listener.version(version));
    }
  }

  private void heal(RunningTrial trial) {
    if (!over) {
      driver.stop();
      Liveness.Serving serving = driver.result().serving().orElse(trial.liveness().serving());
      finalPhase =
          Optional.of(
              new FinalPhase(
                  trial,
                  script.heal(),
                  serving,
                  listener::said,
                  () -> driver.conclude(trial, () -> finish(null))));
      finalPhase.get().begin();
    }
  }

  private void finish(TrialException why) {
    if (!over) {
      over = true;
      startup.close();
      clientPrograms.close();
      driver.stop();
      running.map(RunningTrial::clients).ifPresent(ClientThreads::close);
      running.map(RunningTrial::nemesis).ifPresent(NemesisProcess::close);
      whenOver.accept(why);
    }
  }

  /** Gives up, as on Ctrl-C; the history so far is kept. */
  void interrupt() {
    finish(new TrialException(TrialException.Kind.INTERRUPTED, "interrupted"));
  }

  /** Notes that the loop has ended early. What was seen until then still counts. */
  void cutShort(Doubt.Kind kind, String why) {
    doubts.add(0, Doubt.givenUp(kind, why + "."));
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
      doubts.add(0, Doubt.of("The trial was stopped at " + when + "."));
      finish(null);
    }
  }

  private void tick() {
    if (!over && deployment.isBroken()) {
      finish(null);
    }
    if (!over && finalPhase.isEmpty() && driver.isTooBusy()) {
      cutShort(
          Doubt.Kind.GIVEN_UP,
          "the nodes stayed busy and served no request; they may retry in a loop");
      finish(null);
    }
    if (!over && running.isEmpty()) {
      startup.watch();
    }
    if (over) {
      return;
    }
    listener.progress(progress());
    // Asking simulated programs would cost more than all operations of a walk.
    if (!driver.followsEvents() || !(deployment instanceof SimulatedPrograms)) {
      deployment
          .cluster()
          .leaders()
          .whenComplete((answer, failure) ->
              scheduler.execute(() -> leaders = answer == null ? Map.of() : Map.copyOf(answer)));
    }
    scheduler.schedule(scheduler.now() + PROGRESS_NANOS, this::tick);
  }

  private Optional<String> slowest() {
    return deployment instanceof Containers containers ? containers.slowest() : Optional.empty();
  }

  private Progress progress() {
    if (running.isEmpty()) {
      return new Progress(slowest().orElse(startup.phase()), 0, 0, 0, 0, 0, List.of(), leaders);
    }
    Recorder recorder = running.get().recorder();
    return new Progress(
        finalPhase
            .map(FinalPhase::phase)
            .or(() -> recorder.count(EventType.OK) == 0 ? slowest() : Optional.empty())
            .orElse("running"),
        recorder.now(),
        recorder.count(EventType.INVOKE),
        recorder.count(EventType.OK),
        recorder.count(EventType.FAIL),
        recorder.count(EventType.INFO),
        running.get().nemesis().inForce(),
        leaders);
  }

  /** Returns whether clients and nemesis have begun. */
  boolean isBegun() {
    return running.isPresent();
  }

  /** Returns when clients and nemesis began, in the scheduler's time; 0 before. */
  long begunAtNanos() {
    return running.map(trial -> trial.recorder().schedulerTime(0)).orElse(0L);
  }

  /** Returns what the nodes of an inspected trial did to their files. */
  FileJournal journal() {
    return journal;
  }

  /** Returns what was seen besides the history; call it when the trial is over. */
  Course course() {
    Driver.Result driven = driver.result();
    List<Doubt> all = new ArrayList<>(doubts);
    clientPrograms.doubt().ifPresent(all::add);
    stalls.doubts().stream().map(Doubt::of).forEach(all::add);
    finalPhase.map(FinalPhase::doubts).ifPresent(all::addAll);
    all.addAll(driven.course().typedDoubts());
    running.flatMap(trial -> trial.nemesis().doubt()).ifPresent(all::add);
    RaceReport races = RaceReport.NONE;
    List<String> gaps = List.of();
    List<Connection> connections = List.of();
    List<String> refusedShortcuts = List.of();
    if (deployment instanceof SimulatedPrograms programs) {
      programs.missedSwitches().stream().map(Doubt::of).forEach(all::add);
      gaps = programs.suspectedGaps();
      refusedShortcuts = programs.refusedShortcuts();
      programs.unreadAssertions().map(Doubt::of).ifPresent(all::add);
      races = programs.races();
      connections = programs.connections();
    }
    Optional<ObservedViolation> stall = stalls.failure();
    Optional<Doubt> ofStep = stall.flatMap(this::doubtOfStep);
    ofStep.ifPresent(all::addFirst);
    Optional<ObservedViolation> ofCluster =
        stall.filter(_ -> ofStep.isEmpty()).or(() -> finalPhase.flatMap(FinalPhase::violation));
    List<String> warnings = new ArrayList<>(deployment.warnings());
    stalls.unpromised().ifPresent(warnings::add);
    finalPhase.flatMap(FinalPhase::warning).ifPresent(warnings::add);
    return new Course(
        Stream.concat(deployment.violations().stream(), ofCluster.stream())
            .map(violation -> violation.since(begunAtNanos()))
            .toList(),
        all,
        driven.course().steps(),
        driven.course().eventKinds(),
        driven.course().struckKinds(),
        stalls.lateRecoveries(),
        driven.serving().orElse(Liveness.of(plan.environment()).serving()),
        races,
        warnings,
        driven.course().events(),
        stalls.stoppedNodes(),
        gaps,
        connections,
        refusedShortcuts);
  }

  /** A node that was never unsealed is right not to serve. */
  private Optional<Doubt> doubtOfStep(ObservedViolation stall) {
    return startup
        .unfinishedStep()
        .filter(_ -> LivenessFailure.isStall(stall.violation().invariant()))
        .map(step -> Doubt.of("A node did not serve, perhaps because of the file: " + step + "."));
  }

  /** Returns observations that weaken the verdict, in words. */
  List<String> remarks() {
    List<String> all = new ArrayList<>(driver.result().remarks());
    running.ifPresent(trial -> all.addAll(trial.nemesis().remarks()));
    all.addAll(stalls.lateRecoveries());
    finalPhase.map(FinalPhase::remarks).ifPresent(all::addAll);
    startup.unfinishedStep().ifPresent(all::add);
    all.addAll(clientPrograms.remarks());
    all.addAll(remarks);
    return all;
  }
}
