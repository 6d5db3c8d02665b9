package dev.ordeal.runner;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.VerdictJson;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.ShutdownHook;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.OnViolation;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.Call;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.history.Operation;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunLock;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.report.secret.SecretFiles;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.Recorder;
import dev.ordeal.runner.plan.RealCheck;
import dev.ordeal.runner.plan.TrialCommand;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.simulator.linux.MachineAdvice;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.targetapi.maven.FetchedLibraries;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs a plan from start to end: validate, launch, run, tear down, check, report.
 *
 * <p>After any failure, and after Ctrl-C or SIGTERM, the history so far is on disk and the cluster
 * is removed.
 */
public final class TrialLifecycle {
  private static final Log LOG = Log.of(TrialLifecycle.class);
  private static final long TEAR_DOWN_SECONDS = 60;

  private final TrialPlan plan;
  private final TrialListener listener;
  private final TrialScript script;

  /** What to do with the cluster of an invalid trial; null to remove it at once. */
  private final OnViolation onViolation;

  /** Describes the trial to another JVM; empty if its script cannot be written down. */
  private final Optional<Supplier<WorkerChannel.TrialText>> text;

  private final CountDownLatch tornDown = new CountDownLatch(1);
  private Runnable interruption = () -> {};
  private volatile boolean interrupted;
  private boolean needsRepeat = true;
  private Optional<TrialRunner> runner = Optional.empty();
  private Optional<Seen> judged = Optional.empty();

  TrialLifecycle(
      TrialPlan plan,
      TrialScript script,
      Optional<Supplier<WorkerChannel.TrialText>> text,
      OnViolation onViolation,
      TrialListener listener) {
    this.plan = plan;
    this.onViolation = onViolation;
    this.listener = listener;
    this.script = script;
    this.text = text;
  }

  /** Returns the trial of a plan, with operations and faults drawn from its seed. */
  public static TrialLifecycle of(TrialPlan given, TrialListener listener) {
    Environment environment = given.environment();
    Map<String, Object> date =
        environment instanceof SimEnvironment
            ? StartDate.setting(given.target(), environment.settings())
            : Map.of();
    TrialPlan plan = date.isEmpty() ? given : given.with(environment.with(date));
    return new TrialLifecycle(
        plan, TrialScript.of(plan), Optional.of(() -> TrialSimulator.asText(plan)), null, listener);
  }

  /** Returns the same trial, which ends early if it can be seen to be invalid. */
  public TrialLifecycle with(OnViolation chosen) {
    return new TrialLifecycle(plan, script, text, chosen, listener);
  }

  /** Returns the trial of a plan with these operations and faults. */
  public static TrialLifecycle scripted(
      TrialPlan plan, TrialScript script, TrialListener listener) {
    return new TrialLifecycle(plan, script, Optional.empty(), null, listener);
  }

  /**
   * Runs in the calling thread.
   *
   * @throws TrialException if there is no verdict: the trial cannot run, failed or was interrupted
   */
  public TrialResult run() throws TrialException {
    try (TrialSimulator simulator = new TrialSimulator()) {
      return run(simulator, Optional.empty());
    }
  }

  /**
   * The same, with the workers of this simulator, and the trace of an earlier run if there was one.
   */
  TrialResult run(TrialSimulator simulator, Optional<Trace> earlier) throws TrialException {
    refuseWhatCannotBe();
    removeLeftovers();
    try {
      Instant started = Instant.now().truncatedTo(ChronoUnit.MILLIS);
      RunDirectory run =
          new RunStore(plan.store()).create(RunStore.folderName(plan.name()), started);
      run.write(run.trial(), TrialJson.of(plan, started));
      listener.planned(plan, run.path());
      return guarded(
          run,
          log -> {
            log.begin(plan.command());
            return SimEnvironment.needsOtherJvm(plan.environment(), plan.target())
                ? simulator.withWorker(
                    worker -> runIn(worker, run, earlier, simulator.keepsClasses()))
                : judge(run, runCluster(run));
          });
    } catch (IOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    }
  }

  /**
   * The same for a failure that another run has shown. If no trace is expected, this run is the
   * only one.
   */
  TrialResult runSecond(TrialSimulator simulator, Optional<Trace> expected) throws TrialException {
    needsRepeat = expected.isPresent();
    return run(simulator, expected);
  }

  Seen seen() {
    return judged.orElseThrow();
  }

  /** Does a worker's part of the trial, in the directory that its caller has created. */
  Seen runUnjudged(RunDirectory run) throws TrialException {
    return guarded(run, log -> runCluster(run));
  }

  private interface Steps<T> {
    T run(HarnessLog log) throws TrialException, IOException;
  }

  /** Runs steps while the run is locked and logged, and the end of the JVM interrupts them. */
  private <T> T guarded(RunDirectory run, Steps<T> steps) throws TrialException {
    RunLock lock = lock(run);
    ShutdownHook hook = new ShutdownHook(this::interruptAndAwait);
    try {
      hook.install();
    } catch (IllegalStateException e) { // This JVM is ending already.
      throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e);
    }
    boolean failed = true;
    try (lock;
        HarnessLog log = new HarnessLog(run)) {
      T result = steps.run(log);
      failed = false;
      return result;
    } catch (IOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    } catch (RuntimeException e) {
      LOG.error("the harness failed", e);
      throw new TrialException(
          TrialException.Kind.FAILED, "the harness failed: " + e + "; see " + run.harnessLog(), e);
    } finally {
      if (failed) {
        maskNodes(run);
      }
      tornDown.countDown();
      hook.close();
    }
  }

  private void maskNodes(RunDirectory run) {
    try {
      SecretFiles.maskNodes(run.nodes());
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("cannot mask the nodes' files", e);
      listener.said("the files in " + run.nodes() + " may still hold secrets: " + e.getMessage());
    }
  }

  private static RunLock lock(RunDirectory run) throws TrialException {
    try {
      return RunLock.on(run);
    } catch (IOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    }
  }

  /** Returns why a plan with this script is impossible on any machine. */
  public static Optional<String> refusal(TrialPlan plan, TrialScript script) {
    return PlanRefusals.of(plan, script);
  }

  private void refuseWhatCannotBe() throws TrialException {
    if (SimEnvironment.needsOtherJvm(plan.environment(), plan.target())) {
      // The second look fetches the clients' libraries, which is in vain if this machine cannot
      // simulate.
      refuse(FetchedLibraries.assumed(() -> refusal(plan, script)));
      try {
        Portable.of(plan.workload());
        WorkerHost.choose();
      } catch (IllegalArgumentException e) {
        throw new TrialException(TrialException.Kind.REFUSED, e.getMessage(), e);
      } catch (EnvironmentException e) {
        throw TrialException.of(e);
      }
    }
    refuse(refusal(plan, script));
    try {
      plan.environment().check(plan.target());
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    }
  }

  private static void refuse(Optional<String> reason) throws TrialException {
    if (reason.isPresent()) {
      throw new TrialException(TrialException.Kind.REFUSED, reason.get());
    }
  }

  private void removeLeftovers() throws TrialException {
    try {
      for (Leftover leftover : plan.environment().leftovers()) {
        leftover.remove();
        listener.said("removed leftovers of a harness that was killed: " + leftover.words());
      }
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    }
  }

  /**
   * The observations of the environment during a run.
   *
   * @param clients the verdict on what clients saw, if it was needed before the cluster was removed
   */
  record Seen(
      Optional<Trace> trace,
      Repetition again,
      Course course,
      List<String> remarks,
      Optional<Verdict> clients) {}

  /** Runs a simulated trial again, in the JVM that has the steps of its first run. */
  interface Repetition {
    SecondRun run(List<Operation> operations) throws TrialException;
  }

  /** A run with kept classes counts only if it repeats an earlier trace, and fails. */
  private TrialResult runIn(
      SimulatorWorker worker, RunDirectory run, Optional<Trace> earlier, boolean mayKeepClasses)
      throws TrialException, IOException {
    if (mayKeepClasses && earlier.isPresent()) {
      Seen kept = runCluster(run, worker, earlier, /* keepsClasses= */ true);
      if (kept.trace().equals(earlier)) {
        TrialResult result = judge(run, kept);
        if (result.verdict().status() == Verdict.Status.INVALID) {
          return result;
        }
      }
    }
    return judge(run, runCluster(run, worker, earlier, /* keepsClasses= */ false));
  }

  private Seen runCluster(
      RunDirectory run, SimulatorWorker worker, Optional<Trace> earlier, boolean keepsClasses)
      throws TrialException {
    if (text.isEmpty()) {
      throw new TrialException(
          TrialException.Kind.REFUSED,
          "Java programs can be simulated with given operations and faults only by "
              + Shell.ordeal("replay"));
    }
    SharedFiles.willStoreIn(plan.store());
    WorkerChannel.Run request =
        new WorkerChannel.Run(text.get().get(), run.path().toString(), keepsClasses);
    WorkerChannel.Ran ran = worker.call(request, WorkerChannel.Ran.class, listener);
    ran.secrets().forEach(Secrets::add);
    Repetition again =
        operations ->
            earlier.equals(Optional.of(ran.trace())) ? SecondRun.SAME : SecondRun.by(worker);
    return new Seen(Optional.of(ran.trace()), again, ran.course(), ran.remarks(), Optional.empty());
  }

  private Seen runCluster(RunDirectory run) throws TrialException, IOException {
    try {
      return launchAndDrive(run);
    } catch (TrialException e) {
      throw hasBegun() ? e : StartErrors.addedTo(e, run.nodes(), RealCheck.ofStart(plan));
    } finally {
      if (interrupted) {
        listener.said(
            hasBegun()
                ? "interrupted; the history so far is " + run.history()
                : "interrupted before the cluster was ready" + StartErrors.in(run.nodes(), ""));
      }
    }
  }

  private boolean hasBegun() {
    return runner.filter(TrialRunner::isBegun).isPresent();
  }

  private Seen launchAndDrive(RunDirectory run) throws TrialException, IOException {
    try (HistoryWriter history = JsonlHistory.writer(run.history());
        TrialEventLog events = new TrialEventLog(run.events());
        LaunchedCluster cluster =
            new LaunchedCluster(
                launch(run),
                run.nodes(),
                script.inspection(),
                TrialCommand.clean(plan),
                listener)) {
      MetricsTargets.write(run, plan.target(), cluster.deployment());
      TrialRunner driven = drive(cluster.deployment(), history, events.and(listener));
      driven.journal().write(run.nodes());
      driven.course().violations().stream().findFirst().ifPresent(events::violation);
      Optional<Verdict> clients = Optional.empty();
      if (onViolation != null) {
        listener.said("checking");
        clients = Optional.of(checkClients(run));
        look(clients.get(), cluster.deployment());
      }
      cluster.deployment().figures().forEach(listener::said);
      List<String> remarks = new ArrayList<>(cluster.deployment().endings());
      remarks.addAll(cluster.deployment().notes());
      remarks.addAll(driven.course().warnings());
      remarks.addAll(driven.remarks());
      remarks.addAll(driven.course().races().inWords());
      SingleNode.remark(plan).ifPresent(remarks::add);
      PlanRefusals.unusedUpgrade(plan).ifPresent(remarks::add);
      remarks.replaceAll(ServicesTarget.namesOf(plan.target())::in);
      remarks.forEach(events::remark);
      Optional<Trace> trace = cluster.deployment().trace();
      if (trace.isPresent()) {
        Trace all = trace.get();
        LOG.info("trace {} over {} events", all.hash(), all.events());
        run.write(TraceJson.file(run.path()), TraceJson.of(all));
      }
      List<String> steps = cluster.deployment().steps();
      Repetition again =
          operations ->
              SecondRun.of(plan, script, trace.orElseThrow(), steps, operations, run.path());
      return new Seen(trace, again, driven.course(), remarks, clients);
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    } catch (Recorder.WriteFailure e) {
      throw new TrialException(
          TrialException.Kind.FAILED,
          "cannot write " + run.history() + ": " + e.getCause().getMessage() + "; it ends there",
          e);
    } catch (UncheckedIOException e) {
      throw new TrialException(
          TrialException.Kind.FAILED,
          "cannot use a file of the trial (%s); %s"
              .formatted(e.getCause().getMessage(), MachineAdvice.onFailedWrite()),
          e);
    }
  }

  /** A launch can take minutes, so an interruption ends it when it next reports its progress. */
  private Deployment launch(RunDirectory run) throws EnvironmentException, TrialException {
    AtomicBoolean isLaunching = new AtomicBoolean(true);
    LaunchProgress progress =
        new LaunchProgress() {
          @Override
          public void at(String step, String detail) {
            if (interrupted && isLaunching.get()) {
              throw new IllegalStateException("interrupted");
            }
            listener.preparing(step, detail);
          }

          @Override
          public void failed(Logs logs) {
            try {
              logs.copyTo(run.nodes());
            } catch (IOException e) {
              LOG.warn("cannot collect the nodes' logs", e);
              listener.said("cannot collect the nodes' logs: " + e.getMessage());
            }
          }
        };
    try {
      Target own =
          TargetAbilities.of(plan.target())
              .find(DescribedTarget.class)
              .map(DescribedTarget::forTrial)
              .orElse(plan.target());
      return plan.environment().launch(own, plan.cluster(ClusterName.of(run)), progress);
    } catch (EnvironmentException | RuntimeException e) {
      if (interrupted) {
        throw new TrialException(TrialException.Kind.INTERRUPTED, "interrupted", e);
      }
      throw e;
    } finally {
      isLaunching.set(false);
    }
  }

  /** Sets what ends the trial early, and does so at once if that is wanted already. */
  private synchronized void interruptBy(Runnable interrupt) {
    interruption = interrupt;
    if (interrupted) {
      interrupt.run();
    }
  }

  private TrialRunner drive(Deployment deployment, HistoryWriter history, TrialListener hearing)
      throws TrialException, IOException {
    TrialLoop loop = deployment.loop();
    Checker checker = script.workload().checker();
    try (EarlyCheck early =
        onViolation == null || !checker.judgesBeginnings()
            ? null
            : new EarlyCheck(
                history,
                checker,
                invalid -> loop.execute(() -> runner.orElseThrow().stopAtViolation()))) {
      return RunLoop.run(
          plan,
          script,
          deployment,
          early == null ? history : early,
          hearing,
          run -> {
            runner = Optional.of(run);
            interruptBy(() -> loop.execute(run::interrupt));
          });
    }
  }

  /** Lets somebody look at the cluster if the history is invalid. */
  private void look(Verdict verdict, Deployment deployment) {
    if (verdict.status() == Verdict.Status.INVALID) {
      interruptBy(Thread.currentThread()::interrupt);
      try {
        onViolation.look(verdict.reason(), deployment.access());
      } finally {
        interruptBy(() -> {}); // From here on, this thread removes the cluster.
      }
    }
  }

  private TrialResult judge(RunDirectory run, Seen seen) throws TrialException, IOException {

    judged = Optional.of(seen);
    Course course = seen.course().withConfirmedStalls(Liveness.of(plan.environment()));
    List<ObservedViolation> violations = new ArrayList<>(course.violations());
    violations.addAll(examine(run));
    maskNodes(run); // Only now, so that the target has judged what its nodes really wrote.
    tornDown.countDown();
    if (seen.clients().isEmpty()) {
      listener.said("checking");
    }
    Verdict clients = seen.clients().isPresent() ? seen.clients().get() : checkClients(run);
    Verdict verdict =
        ServicesTarget.namesOf(plan.target())
            .in(TrialVerdicts.of(script.workload(), clients, violations, course.typedDoubts()));
    run.write(run.verdict(), VerdictJson.of(verdict));
    HtmlReport.write(run);
    Optional<Trace> trace = seen.trace();
    List<String> remarks = new ArrayList<>(seen.remarks());

    boolean isInvalid = verdict.status() == Verdict.Status.INVALID;
    if (isInvalid && course.races().switches().isEmpty()) {
      RealCheck.ofFailure(plan, run, violations).ifPresent(remarks::add);
    }
    if ((isInvalid || SimEnvironment.runsTwice(plan.environment()))
        && needsRepeat
        && trace.isPresent()) {
      listener.said("running it again, to see whether its seed repeats it");
      List<Call> operations = MessageStory.operations(verdict);
      SecondRun second = seen.again().run(operations.stream().map(Call::operation).toList());
      if (second.difference().isPresent()) {
        trace = Optional.empty();
        remarks.add(0, second.difference().get());
        try (TrialEventLog events = new TrialEventLog(run.events())) {
          events.remark(second.difference().get());
        }
        HtmlReport.write(run);
        if (!isInvalid) {
          throw new TrialException(TrialException.Kind.FAILED, String.join("; ", remarks));
        }
      } else if (!second.messages().isEmpty()) {
        run.write(
            run.messages(),
            MessageStory.json(operations, MessageStory.of(operations, second.messages())));
        HtmlReport.write(run);
      }
    }
    remarks.replaceAll(Secrets::masked);
    return new TrialResult(plan, run, violations, verdict, remarks, trace);
  }

  private Verdict checkClients(RunDirectory run) throws IOException {
    return TrialVerdicts.ofClients(script, run.history(), new Budget(plan.checkTimeout()));
  }

  /** Finds violated invariants in the traces of the nodes, which show more than clients see. */
  private List<ObservedViolation> examine(RunDirectory run) {
    try {
      return plan.target().examine(run.nodes()).stream()
          .map(violation -> new ObservedViolation(violation, 0, 0))
          .toList();
    } catch (IOException e) {
      LOG.warn("the nodes' invariants cannot be checked", e);
      listener.said("the nodes' invariants cannot be checked: " + e.getMessage());
      return List.of();
    }
  }

  /** Runs when the JVM is ending: the trial gives up and its own thread removes the cluster. */
  private void interruptAndAwait() {
    synchronized (this) {
      interrupted = true;
      interruption.run();
    }
    try {
      if (!tornDown.await(TEAR_DOWN_SECONDS, TimeUnit.SECONDS)) {
        listener.said(
            "the cluster is not torn down yet; run %s to remove the rest"
                .formatted(TrialCommand.clean(plan)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
