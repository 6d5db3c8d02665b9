package dev.ordeal.runner;

import dev.ordeal.environments.Shortcut;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.compose.ServiceRoles;
import dev.ordeal.environments.compose.ServiceState;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.plan.TrialJson;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs simulated trials, in this JVM if it can. Otherwise Java programs are simulated by a worker,
 * another JVM, for each thread that asks, since a JVM can simulate only one world at a time.
 * Workers are used again for later trials. Thread-safe.
 */
public final class TrialSimulator implements AutoCloseable {
  private static final Duration LONG_SEARCH = Duration.ofMinutes(15);

  /** The workers for trials with new classes, and those for kept ones; often the same. */
  private record Pools(WorkerPool fresh, WorkerPool keeping) {
    Pools(WorkerPool both) {
      this(both, both);
    }
  }

  private final Pools workers;
  private final boolean keepsClasses;
  private final Consumer<Set<Shortcut>> whenRun;
  private final Inspection inspection;
  private final TrialListener ofSlowTrials;

  /** Creates a simulator that loads new classes for each process. */
  public TrialSimulator() {
    this(new Pools(new WorkerPool(List.of())), false, Inspection.NONE);
  }

  /**
   * Returns a simulator for a search with this time limit. In a long search, kept classes have
   * workers of their own with the optimizing compiler, which pays after some minutes. New classes
   * gain nothing from it, and their memory would get such a worker replaced.
   */
  public static TrialSimulator forSearchOf(Duration limit) {
    if (limit.compareTo(LONG_SEARCH) < 0) {
      return new TrialSimulator();
    }
    Pools pools = new Pools(new WorkerPool(List.of()), new WorkerPool(SimulatorJvm.OPTIMIZING));
    return new TrialSimulator(pools, false, Inspection.NONE);
  }

  /** Returns a simulator whose workers get these options of {@code java}. */
  public static TrialSimulator withJvmOptions(List<String> options) {
    return new TrialSimulator(new Pools(new WorkerPool(options)), false, Inspection.NONE);
  }

  private TrialSimulator(Pools workers, boolean keepsClasses, Inspection inspection) {
    this(workers, keepsClasses, used -> {}, inspection, TrialListener.NONE);
  }

  private TrialSimulator(
      Pools workers,
      boolean keepsClasses,
      Consumer<Set<Shortcut>> whenRun,
      Inspection inspection,
      TrialListener ofSlowTrials) {
    this.ofSlowTrials = ofSlowTrials;
    this.whenRun = whenRun;
    this.inspection = inspection;
    this.workers = workers;
    this.keepsClasses = keepsClasses;
  }

  /**
   * Returns a view on the same workers whose {@code run} keeps the classes of Java programs between
   * restarts and trials, with fresh static state for each process. That is much faster, but a
   * failure counts only once it has repeated with new classes. Closing either closes both.
   */
  public TrialSimulator keepingClasses() {
    return new TrialSimulator(workers, true, whenRun, inspection, ofSlowTrials);
  }

  /**
   * Returns a view on the same workers whose {@code run} reports the shortcuts that it has used. It
   * reports nothing unless a worker has returned a history.
   */
  public TrialSimulator reporting(Consumer<Set<Shortcut>> used) {
    return new TrialSimulator(workers, keepsClasses, used, inspection, ofSlowTrials);
  }

  /** Returns a view on the same workers whose trials are inspected. */
  public TrialSimulator with(Inspection other) {
    return new TrialSimulator(workers, keepsClasses, whenRun, other, ofSlowTrials);
  }

  /** Returns a view on the same workers whose {@code run} tells the progress of a slow trial. */
  public TrialSimulator telling(TrialListener listener) {
    return new TrialSimulator(workers, keepsClasses, whenRun, inspection, listener);
  }

  boolean keepsClasses() {
    return keepsClasses && !Debugging.isOn();
  }

  /** A trial to run. */
  public record Scripted(TrialPlan plan, TrialScript script) {
    Scripted with(Inspection inspection) {
      return new Scripted(plan, script.with(inspection));
    }
  }

  /** Reads a trial in the other JVM. Its class has a constructor without parameters. */
  public interface Reader {
    /** Reads the text that {@link #run(Scripted, Class, Supplier)} was given. */
    Scripted read(String text, Registry registry);
  }

  /** Reads a {@code trial.json}. */
  static final class PlanReader implements Reader {
    @Override
    public Scripted read(String text, Registry registry) {
      TrialPlan plan = TrialJson.read(text, registry);
      return new Scripted(plan, TrialScript.of(plan));
    }
  }

  /** Runs a plan with the operations and faults that its seed draws. */
  public SimulatedTrial run(TrialPlan plan) throws TrialException {
    return run(new Scripted(plan, TrialScript.of(plan)), PlanReader.class, () -> json(plan));
  }

  /**
   * Runs a trial with given operations and faults.
   *
   * @param reader reads the text
   * @param text describes the trial to another JVM
   * @throws TrialException if the trial cannot run or gives up
   */
  public SimulatedTrial run(Scripted trial, Class<? extends Reader> reader, Supplier<String> text)
      throws TrialException {
    TrialPlan plan = trial.plan();
    refuseIfImpossible(trial);
    if (!SimEnvironment.needsOtherJvm(plan.environment(), plan.target())) {
      return SimulatedTrial.of(plan, trial.script().with(inspection));
    }
    WorkerChannel.TrialText asText = asText(plan, reader, text.get()).with(inspection);
    return withWorker(worker -> search(worker, asText)).judged(plan, trial.script());
  }

  /**
   * Runs a scripted trial until the simulated time {@code atNanos}, and returns the state of its
   * nodes.
   */
  public SimulatedState look(
      Scripted trial, Class<? extends Reader> reader, Supplier<String> text, long atNanos)
      throws TrialException {
    TrialPlan plan = trial.plan();
    refuseIfImpossible(trial);
    if (!SimEnvironment.needsOtherJvm(plan.environment(), plan.target())) {
      return SimulatedState.of(plan, trial.script(), atNanos);
    }
    WorkerChannel.Look look =
        new WorkerChannel.Look(asText(plan, reader, text.get()), atNanos, keepsClasses);
    return withWorker(worker -> worker.call(look, WorkerChannel.Looked.class, TrialListener.NONE))
        .state();
  }

  /**
   * Returns a target whose roles are known. For a Compose file with several kinds of services, that
   * takes one simulated start.
   *
   * @throws IllegalArgumentException with one line, if the file cannot be simulated
   */
  public static Target withRoles(Target target) {
    return withRoles(target, Map.of());
  }

  /** The same, with a start on the date of this world. */
  public static Target withRoles(Target target, Map<String, Object> world) {
    return withRoles(target, world, Durations.LONGEST);
  }

  /**
   * The same, with a limit in real time.
   *
   * @throws SlowStartException if the start takes longer
   */
  public static Target withRoles(Target target, Map<String, Object> world, Duration limit) {
    return ComposeTarget.of(target)
        .map(compose ->
            ServiceRoles.decide(
                compose,
                Optional.ofNullable(world.get(StartDate.SETTING)).map(Object::toString),
                each -> survey(each, world, limit)))
        .orElse(target);
  }

  private static List<ServiceState> survey(
      Target target, Map<String, Object> world, Duration limit) {
    TrialPlan plan =
        Trial.named("survey")
            .target(target)
            .on(new SimEnvironment().with(StartDate.setting(target, world)))
            .seed(1)
            .plan();
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try (TrialSimulator simulator = new TrialSimulator()) {
      WorkerChannel.Survey request = new WorkerChannel.Survey(asText(plan));
      return thread
          .submit(() ->
              simulator.withWorker(
                  worker -> worker.call(request, WorkerChannel.Surveyed.class, TrialListener.NONE)))
          .get(limit.toNanos(), TimeUnit.NANOSECONDS)
          .states();
    } catch (TimeoutException e) {
      throw new SlowStartException(
          "the services did not start within the time limit of %s: raise it, or use 'test --on docker'"
              .formatted(Durations.text(limit)));
    } catch (ExecutionException e) {
      throw new IllegalArgumentException(e.getCause().getMessage(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("interrupted", e);
    } finally {
      thread.shutdownNow();
    }
  }

  /**
   * Refuses a trial from which shrinking has removed a setting or step that an action needs. {@link
   * Target#refusal(String)} also downloads the client library, which a worker needs. A simulation
   * test has neither actions nor such clients.
   */
  private static void refuseIfImpossible(Scripted trial) throws TrialException {
    TrialPlan plan = trial.plan();
    if (SelfDriven.of(plan).isPresent()) {
      return;
    }
    Optional<String> refusal =
        PlanRefusals.ofActions(plan, trial.script())
            .or(() -> plan.target().refusal(trial.script().workload().name()));
    if (refusal.isPresent()) {
      throw new TrialException(TrialException.Kind.REFUSED, refusal.get());
    }
  }

  private Recording search(SimulatorWorker worker, WorkerChannel.TrialText trial)
      throws TrialException, IOException {
    WorkDirectory directory = WorkerHost.newFolder("trial");
    try {
      Path history = directory.path().resolve("history.jsonl");
      directory.deleteAtExitWith(history);
      WorkerChannel.Searched answer =
          worker.call(
              new WorkerChannel.Search(trial, history.toString(), keepsClasses()),
              WorkerChannel.Searched.class,
              ofSlowTrials);
      whenRun.accept(answer.used());
      return new Recording(
          JsonlHistory.read(history),
          answer.course(),
          answer.trace(),
          BitSet.valueOf(answer.footprint().stream().mapToLong(Long::longValue).toArray()),
          answer.begunAtNanos(),
          answer.endedAtNanos(),
          answer.used());
    } catch (TrialException e) {
      if (worker.isStuckAfterSwitch()) {
        return Recording.lost(Doubt.Kind.SWITCH_STUCK, Switch.STUCK + ".");
      }
      if (worker.hasHung()) {
        return Recording.lost(
            Doubt.Kind.THREAD_HUNG,
            "a thread never gave way, and the simulator could not interrupt it. Its stack is on standard error.");
      }
      throw e;
    } finally {
      directory.delete();
    }
  }

  /** Runs a trial with a run directory and a report, in any environment, as {@code Trial} does. */
  public TrialResult store(
      Scripted trial, Class<? extends Reader> reader, Supplier<String> text, TrialListener listener)
      throws TrialException {
    return store(trial, reader, text, listener, Optional.empty());
  }

  /**
   * Stores a trial that has run before. If it has the same trace now, it needs no further run to
   * show that its seed repeats it. A view that {@link #keepingClasses keeps classes} tries those
   * first, and loads new ones unless the trial fails again with that trace.
   */
  public TrialResult storeAgain(
      Scripted trial,
      Class<? extends Reader> reader,
      Supplier<String> text,
      TrialListener listener,
      Trace earlier)
      throws TrialException {
    return store(trial, reader, text, listener, Optional.of(earlier));
  }

  /** The same for a plan with the operations and faults that its seed draws. */
  public TrialResult storeAgain(TrialPlan plan, TrialListener listener, Trace earlier)
      throws TrialException {
    Scripted trial = new Scripted(plan, TrialScript.of(plan));
    return storeAgain(trial, PlanReader.class, () -> json(plan), listener, earlier);
  }

  /** A stored run, and the same as a search sees it. */
  public record StoredTrial(TrialResult result, SimulatedTrial trial) {}

  /**
   * Stores the second run of a trial of programs. A third follows only if it misses an expected
   * trace.
   */
  public StoredTrial storeSecond(TrialPlan plan, Optional<Trace> expected, BitSet footprint)
      throws TrialException {
    AtomicLong begun = new AtomicLong();
    TrialListener listener =
        new TrialListener() {
          @Override
          public void began(long environmentNanos) {
            begun.set(environmentNanos);
          }
        };
    TrialLifecycle lifecycle =
        new TrialLifecycle(
            plan, TrialScript.of(plan), Optional.of(() -> asText(plan)), null, listener);
    TrialResult result = lifecycle.runSecond(this, expected);
    try {
      History history = JsonlHistory.read(result.run().history());
      long length = history.events().stream().mapToLong(Event::time).max().orElse(0);
      TrialLifecycle.Seen seen = lifecycle.seen();
      return new StoredTrial(
          result,
          new SimulatedTrial(
              history,
              result.violations(),
              seen.trace().orElseThrow(),
              footprint,
              begun.get(),
              begun.get() + length,
              result.verdict(),
              seen.course()));
    } catch (IOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    }
  }

  private TrialResult store(
      Scripted trial,
      Class<? extends Reader> reader,
      Supplier<String> text,
      TrialListener listener,
      Optional<Trace> earlier)
      throws TrialException {
    TrialResult result =
        new TrialLifecycle(
                trial.plan(),
                trial.script().with(inspection),
                Optional.of(() -> asText(trial.plan(), reader, text.get()).with(inspection)),
                null,
                listener)
            .run(this, earlier);
    listener.judged(result);
    return result;
  }

  /** The same for a plan with the operations and faults that its seed draws. */
  public TrialResult store(TrialPlan plan, TrialListener listener) throws TrialException {
    return store(
        new Scripted(plan, TrialScript.of(plan)), PlanReader.class, () -> json(plan), listener);
  }

  static WorkerChannel.TrialText asText(TrialPlan plan) {
    return asText(plan, PlanReader.class, json(plan));
  }

  private static WorkerChannel.TrialText asText(
      TrialPlan plan, Class<? extends Reader> reader, String text) {
    return new WorkerChannel.TrialText(
        reader.getName(),
        text,
        Portable.of(ServicesTarget.clientsOf(plan.target())),
        Portable.of(plan.workload()),
        ComposeTarget.of(plan.target()).map(compose -> compose.simulation().snapshot()).stream()
            .toList(),
        Secrets.known(),
        Inspection.NONE);
  }

  private static String json(TrialPlan plan) {
    return TrialJson.withSecrets(plan);
  }

  /** What is done with a worker. */
  interface Work<T> {
    T with(SimulatorWorker worker) throws TrialException, IOException;
  }

  /** Lends an idle worker, or a new one. */
  <T> T withWorker(Work<T> work) throws TrialException {
    WorkerPool pool = keepsClasses ? workers.keeping() : workers.fresh();
    SimulatorWorker worker = pool.take();
    try {
      return work.with(worker);
    } catch (IOException e) {
      throw new TrialException(TrialException.Kind.FAILED, e.getMessage(), e);
    } finally {
      pool.giveBack(worker);
    }
  }

  /** Ends the other JVMs; those that run a trial end after it. */
  @Override
  public void close() {
    workers.fresh().close();
    workers.keeping().close();
  }
}
