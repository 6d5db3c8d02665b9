package dev.ordeal.runner.phases;

import dev.ordeal.environments.simulated.machine.MachineCluster;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.HealedCore;
import dev.ordeal.nemesis.NemesisStep;
import dev.ordeal.nemesis.ProcessFault;
import dev.ordeal.nemesis.Schedule;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.secret.Secrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries out a schedule of faults. Like a client it is a process of the history: it begins and
 * ends one fault at a time and records the observed effect.
 */
public final class NemesisProcess {
  /**
   * An injection limits itself to seconds; one that takes longer than this is reported as refused.
   */
  private static final long VERB_LIMIT_NANOS = 60_000_000_000L;

  /** A shutdown takes as long as the grace period of its container. */
  private static final long SHUTDOWN_LIMIT_NANOS = 120 * VERB_LIMIT_NANOS;

  /** The event that names the nodes that do not recover. */
  public static final String CORE = "heal-core";

  private static final long LEADERS_LIMIT_NANOS = 3_000_000_000L;

  private final Scheduler scheduler;
  private final Recorder recorder;
  private Cluster cluster;
  private final Map<Integer, FaultInjection> inForce = new LinkedHashMap<>();

  /** The nodes that a fault has ended, and that no other has touched since. */
  private final Set<String> down = new TreeSet<>();

  private final MissedAims missedAims = new MissedAims();

  /** How each fault that is about to begin misses its aim, by its number. */
  private final Map<Integer, String> misses = new LinkedHashMap<>();

  /** The cluster if it is simulated, and so counts the calls that meet a disk fault. */
  private final Optional<MachineCluster<?>> simulated;

  /** The numbers of the faults that had shown no effect when their injection ended. */
  private final Set<Integer> unobserved = new TreeSet<>();

  private Schedule schedule = Schedule.NONE;
  private boolean busy;
  private Runnable whenHealed;
  private Heal losses;
  private Scheduler.Timer wake;
  private boolean closed;
  private final NavigableSet<Long> changes = new TreeSet<>(Set.of(0L));
  private int highestNumber;

  public NemesisProcess(Scheduler scheduler, Recorder recorder, Cluster cluster) {
    this.scheduler = scheduler;
    this.recorder = recorder;
    this.cluster = cluster;
    this.simulated =
        cluster instanceof MachineCluster<?> machines ? Optional.of(machines) : Optional.empty();
  }

  /** Starts a schedule. */
  public void begin(Schedule faults) {
    schedule = faults;
    pump();
  }

  /**
   * Begins no more faults, heals those in force on the nodes that recover, and runs {@code healed}
   * when this has been observed.
   */
  void stop(Heal heal, Runnable healed) {
    whenHealed = healed;
    losses = heal.isOfAll() ? null : heal;
    pump();
  }

  /** Stops recording; faults in force stay until the cluster is torn down. */
  public void close() {
    closed = true;
  }

  /** Returns the faults in force, in words and in the order of their beginning. */
  public List<String> inForce() {
    return inForce.values().stream()
        .map(injection -> injection.family() + " " + injection.what())
        .toList();
  }

  /** Returns when a fault last began or ended, in the scheduler's time. */
  public long changedAtNanos() {
    return changes.last();
  }

  /** Returns when a fault first began or ended from this time on; that time if none has. */
  public long firstChangeSince(long nanos) {
    return Objects.requireNonNullElse(changes.ceiling(nanos), nanos);
  }

  /** Returns the highest number that a caller has given to a fault. */
  public int highestNumber() {
    return highestNumber;
  }

  /** Returns a remark on each fault that missed its aim. */
  public List<String> remarks() {
    return missedAims.remarks();
  }

  /** Returns a doubt if all aimed faults have missed. */
  public Optional<Doubt> doubt() {
    return missedAims.doubt();
  }

  private void pump() {
    if (wake != null) {
      wake.cancel();
      wake = null;
    }
    if (busy || closed) {
      return;
    }
    if (whenHealed != null) {
      if (losses != null) {
        lose();
      } else if (inForce.isEmpty()) {
        Runnable healed = whenHealed;
        whenHealed = null;
        schedule = Schedule.NONE;
        healed.run();
      } else {
        end(inForce.keySet().iterator().next());
      }
      return;
    }
    NemesisStep turn = schedule.next(recorder.now());
    if (turn instanceof NemesisStep.Begin begin) {
      schedule = begin.rest();
      choose(begin);
    } else if (turn instanceof NemesisStep.Repeat repeat) {
      schedule = repeat.rest();
      busy = true;
      begin(repeat.number(), repeat.injection());
    } else if (turn instanceof NemesisStep.End end) {
      schedule = end.rest();
      end(end.number());
    } else if (turn instanceof NemesisStep.Later later) {
      schedule = later.rest();
      wake = scheduler.schedule(recorder.schedulerTime(later.atNanos()), this::pump);
    }
  }

  private void choose(NemesisStep.Begin begin) {
    busy = true;
    await(
        cluster.leaders(),
        LEADERS_LIMIT_NANOS,
        (leaders, failure) -> {
          FaultContext context =
              new FaultContext(
                  cluster.nodes(),
                  leaders == null ? Map.of() : leaders,
                  begin.follows() ? previousVictims() : List.of(),
                  cluster.programs(),
                  cluster.machines());
          missedAims
              .accept(begin.fault(), context)
              .ifPresent(how -> misses.put(begin.number(), how));
          FaultInjection injection =
              Victims.choose(begin.fault(), context, begin.seed(), inForce.values());
          begin(begin.number(), injection);
        });
  }

  private List<String> previousVictims() {
    FaultInjection last = null;
    for (FaultInjection each : inForce.values()) {
      last = each;
    }
    return last == null ? List.of() : Victims.of(last);
  }

  private void begin(int number, FaultInjection injection) {
    inForce.put(number, injection);
    List<String> victims = Victims.of(injection);
    boolean idle = Victims.onlyEnds(injection) && !victims.isEmpty() && down.containsAll(victims);
    if (Victims.ends(injection)) {
      down.addAll(victims);
    } else {
      victims.forEach(down::remove);
    }
    Evidence nothing = Evidence.same(victims, Evidence.Status.REFUSED, "no process is running");
    perform(
        "start-",
        number,
        injection,
        on -> injection.inject(on).thenApply(seen -> idle ? nothing : observed(on, seen)),
        () -> {});
  }

  /** Records a fault that a driver injects itself; such faults may overlap. */
  public void begin(
      int number,
      FaultInjection injection,
      Supplier<CompletionStage<Evidence>> effect,
      Runnable afterwards) {
    highestNumber = Math.max(highestNumber, number);
    inForce.put(number, injection);
    perform("start-", number, injection, on -> effect.get(), afterwards);
  }

  /** Records the end of a fault that a driver has injected. */
  public void end(int number, Supplier<CompletionStage<Evidence>> effect, Runnable afterwards) {
    perform("stop-", number, inForce.remove(number), on -> effect.get(), afterwards);
  }

  /** An injection without evidence for any node was not observed. */
  private static Evidence observed(Cluster cluster, Evidence seen) {
    return seen.effects().isEmpty()
        ? Evidence.same(cluster.nodes(), Evidence.Status.REFUSED, "the fault gave no evidence")
        : seen;
  }

  /** Kills, pauses or cuts off the nodes that do not recover; no later heal reaches them. */
  private void lose() {
    busy = true;
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("fault", CORE);
    value.put("what", losses.words());
    value.putAll(losses.toJson(cluster.nodes()));
    HealedCore core = new HealedCore(cluster, losses);
    losses = null;
    Operation operation = new Operation(CORE, null, value);
    recorder.record(Event.NEMESIS, EventType.INVOKE, operation, null, null);
    observe(operation, value, core.lose(), seen -> cluster = core);
  }

  private void end(int number) {
    FaultInjection injection = inForce.get(number);
    if (injection == null) {
      throw new IllegalStateException("the schedule ends injection " + number + ", never begun");
    }
    busy = true;
    Victims.of(injection).forEach(down::remove);
    // A fault without victims has nothing to heal, so missing evidence is no failure here.
    perform("stop-", number, injection, injection::heal, () -> inForce.remove(number));
  }

  private void perform(
      String verb,
      int number,
      FaultInjection injection,
      Function<Cluster, CompletionStage<Evidence>> verbOnCluster,
      Runnable afterwards) {
    Map<String, Object> value = new LinkedHashMap<>();
    changes.add(scheduler.now());
    value.put("strike", number);
    value.put("fault", injection.family());
    value.put("what", injection.what());
    value.putAll(injection.details());
    Optional.ofNullable(misses.remove(number)).ifPresent(how -> value.put(MissedAims.FIELD, how));
    if (unobserved.remove(number)) {
      injection
          .effectSoFar()
          .or(() ->
              simulated.flatMap(machines -> machines.effectSoFar(injection, Victims.of(injection))))
          .filter(seen -> seen.status() == Evidence.Status.INSTALLED)
          .ifPresent(seen -> value.put("effect", masked(seen).toJson()));
    }
    Operation operation = new Operation(verb + injection.family(), null, value);
    recorder.record(Event.NEMESIS, EventType.INVOKE, operation, null, null);
    observe(
        operation,
        value,
        verbOnCluster.apply(cluster),
        seen -> {
          if (verb.equals("start-") && seen.status() == Evidence.Status.UNOBSERVED) {
            unobserved.add(number);
          }
          afterwards.run();
        });
  }

  private void observe(
      Operation operation,
      Map<String, Object> value,
      CompletionStage<Evidence> effect,
      Consumer<Evidence> afterwards) {
    await(
        effect,
        ProcessFault.Kind.SHUTDOWN.word().equals(value.get("fault"))
            ? SHUTDOWN_LIMIT_NANOS
            : VERB_LIMIT_NANOS,
        (seen, failure) -> {
          Evidence evidence =
              failure == null
                  ? seen
                  : Evidence.same(cluster.nodes(), Evidence.Status.REFUSED, failure);
          Map<String, Object> all = new LinkedHashMap<>(value);
          all.put("evidence", masked(evidence).toJson());
          Operation observed = operation.withValue(all);
          recorder.record(Event.NEMESIS, EventType.INFO, observed, null, null);
          afterwards.accept(evidence);
          busy = false;
          pump();
        });
  }

  /** Evidence may quote a node's log or command. */
  private static Evidence masked(Evidence evidence) {
    Map<String, Evidence.Effect> effects = new LinkedHashMap<>(evidence.effects());
    effects.replaceAll((node, effect) ->
        new Evidence.Effect(effect.status(), Secrets.masked(String.valueOf(effect.seen()))));
    return new Evidence(effects);
  }

  /** Passes the result to the scheduler's thread, once; a failure or time-out arrives as text. */
  private <T> void await(
      CompletionStage<T> stage, long limitNanos, BiConsumer<T, String> listener) {
    boolean[] heard = new boolean[1];
    Consumer<Runnable> once =
        body -> {
          if (!heard[0] && !closed) {
            heard[0] = true;
            body.run();
          }
        };
    Scheduler.Timer limit =
        scheduler.schedule(
            scheduler.now() + limitNanos,
            () ->
                once.accept(() ->
                    listener.accept(
                        null, "no answer within " + limitNanos / 1_000_000_000L + " s")));
    stage.whenComplete((value, failure) ->
        scheduler.execute(() -> {
          limit.cancel();
          once.accept(() -> listener.accept(value, failure == null ? null : failure.toString()));
        }));
  }
}
