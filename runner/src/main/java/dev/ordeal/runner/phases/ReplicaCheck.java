package dev.ordeal.runner.phases;

import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.environments.Trace;
import dev.ordeal.harness.target.PromisingTarget;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that the own copy of every node still gets writes, and then that all copies are equal. It
 * runs after the final reads and outside the history.
 *
 * <p>Each round writes one key anew, and a node has caught up once it shows any of these writes. So
 * a system may lose some of them, or pass one on only with the next.
 *
 * <p>A difference counts only if it is unchanged after all nodes have caught up once more. With one
 * log, that rules out a lagging node and a late write, however slow the machine is.
 */
final class ReplicaCheck {
  /** What the check found besides a stall. */
  record Result(
      Optional<ObservedViolation> violation, Optional<Doubt> doubt, Optional<String> warning) {
    static final Result NONE = new Result(Optional.empty(), Optional.empty(), Optional.empty());
  }

  private static final String KEY = "replicated";
  private static final Set<String> OF_REGISTERS = Set.of("read", "write", "cas", "delete");
  private static final long SECOND = 1_000_000_000L;
  private static final long BETWEEN_PASSES_NANOS = 5 * SECOND;
  private static final int PASSES = 5;
  private static final long REAL_NANOS = 30 * SECOND;
  private static final long FIRST_PAUSE_NANOS = SECOND / 10;
  private static final long LONGEST_PAUSE_NANOS = 30 * SECOND;

  private final RunningTrial trial;
  private final Scheduler scheduler;
  private final Supervisor supervisor;
  private final List<String> nodes;
  private final List<String> behind = new ArrayList<>();
  private final ReplicaClients clients;
  private final CopyComparison copies;
  private final String change;
  private final Consumer<Result> then;

  /** When the first write was acknowledged; until then, when the check began. */
  private long began;

  private long writes;

  /** The writes before the last comparison, which do not show that a node has caught up since. */
  private long earlierWrites;

  private int passes;
  private int writer;
  private boolean isWritten;
  private boolean wasEverWritten;
  private String lastAnswer = "";

  private ReplicaCheck(RunningTrial trial, String change, Consumer<Result> then) {
    this.trial = trial;
    this.scheduler = trial.scheduler();
    this.supervisor = new Supervisor(trial.deployment(), trial.deployment().cluster()::start);
    this.nodes = trial.withClients();
    this.clients = new ReplicaClients(trial);
    this.copies = new CopyComparison(clients, nodes, trial.clients().keys(), change.equals("add"));
    this.change = change;
    this.then = then;
  }

  /** Checks the nodes if the target can read their copies. A stall goes to {@link Stalls}. */
  static void run(RunningTrial trial, Consumer<Result> then) {
    Set<String> known = trial.target().functions();
    Set<String> used = trial.workload().functions();
    // For other workloads, such as locks, a target has clients that know neither change.
    boolean isOnRegisters = OF_REGISTERS.containsAll(used) || !known.containsAll(used);
    String change = isOnRegisters ? "write" : "add";
    if (known.containsAll(List.of(ReplicaClients.READ_LOCAL, change))
        && (isOnRegisters || trial.workload().name().equals("set"))
        && trial.withClients().size() > 1) {
      new ReplicaCheck(trial, change, then).catchUp();
    } else {
      then.accept(Result.NONE);
    }
  }

  private void catchUp() {
    behind.addAll(nodes);
    earlierWrites = writes;
    wasEverWritten = false;
    began = scheduler.now();
    write(1);
  }

  private void write(int attempt) {
    clients.ask(
        nodes.get(writer),
        new Operation(change, KEY, ++writes),
        completion -> {
          isWritten = completion.type() == EventType.OK;
          if (!isWritten) {
            writer = (writer + 1) % nodes.size();
          } else if (!wasEverWritten) {
            wasEverWritten = true;
            began = scheduler.now();
          }
          if (!isWritten && attempt < nodes.size()) {
            write(attempt + 1);
            return;
          }
          long pause = Math.min(FIRST_PAUSE_NANOS + waited() / 2, LONGEST_PAUSE_NANOS);
          List<String> asked = List.copyOf(behind);
          after(pause, () -> read(asked, 0));
        });
  }

  private void read(List<String> asked, int next) {
    if (next == asked.size()) {
      judge(asked);
      return;
    }
    clients.readCopy(
        asked.get(next),
        KEY,
        completion -> {
          boolean isOk = completion.type() == EventType.OK;
          lastAnswer = asked.get(next) + ": " + (isOk ? completion.value() : completion.error());
          if (isOk && isNew(completion.value())) {
            behind.remove(asked.get(next));
          }
          read(asked, next + 1);
        });
  }

  private boolean isNew(Object value) {
    return value instanceof List<?> set
        ? set.stream().anyMatch(this::isNew)
        : value instanceof Number write && write.longValue() > earlierWrites;
  }

  private void judge(List<String> asked) {
    Stalls stalls = trial.stalls();
    boolean othersGetWrites = isWritten && behind.size() < nodes.size();
    if (behind.isEmpty()) {
      stalls.recovered(asked, waited());
      compare();
    } else if (!(trial.deployment() instanceof SimulatedPrograms programs)) {
      if (waited() < REAL_NANOS) {
        write(1);
      } else {
        giveUp(othersGetWrites, REAL_NANOS);
      }
    } else if (behind.equals(nodes) ? stalls.isLong(waited()) : !stalls.waitsOn(waited())) {
      giveUp(othersGetWrites, trial.liveness().stoppedAfterNanos());
    } else {
      programs.retransmit();
      restartAndWrite();
    }
  }

  private void restartAndWrite() {
    List<String> exited = supervisor.exited(nodes);
    Optional<StoppedNodes> hopeless = supervisor.hopeless(exited);
    if (hopeless.isPresent()) {
      fail(hopeless.get());
    } else {
      supervisor.restart(exited);
      write(1);
    }
  }

  private void giveUp(boolean othersGetWrites, long nanos) {
    if (othersGetWrites) {
      fail(LivenessFailure.staleCopy(behind, nanos, trial.deployment()));
    } else {
      String why =
          isWritten
              ? "read-local showed an acknowledged write at no node (" + lastAnswer + ")"
              : "no node took a write after the final reads";
      Doubt doubt = Doubt.of("It is not known whether all nodes catch up: " + why + ".");
      end(new Result(Optional.empty(), Optional.of(doubt), Optional.empty()));
    }
  }

  private void fail(StoppedNodes how) {
    trial.stalls().stoppedForGood(how);
    end(Result.NONE);
  }

  private void compare() {
    copies.pass(() -> {
      if (copies.undecided().isPresent() && copies.difference().isEmpty() && ++passes < PASSES) {
        after(BETWEEN_PASSES_NANOS, this::catchUp);
      } else {
        end(ofCopies());
      }
    });
  }

  /**
   * A quorum store may keep an old value on a minority, so a difference fails only with a promise.
   */
  private Result ofCopies() {
    TargetAbilities abilities = TargetAbilities.of(trial.target());
    Optional<Violation> difference = copies.difference();
    Optional<String> undecided =
        copies.undecided().map(why -> "It is not known whether all copies are equal: " + why + ".");
    if (abilities.promisesOneLog()) {
      long event = trial.deployment().trace().map(Trace::events).orElse(0L);
      return new Result(
          difference.map(how -> new ObservedViolation(how, scheduler.now(), event)),
          undecided.filter(any -> difference.isEmpty()).map(Doubt::of),
          Optional.empty());
    }
    String advice =
        ". This is not a failure, because the target does not promise equal copies. To promise them, add "
            + (abilities.has(PromisingTarget.class)
                ? "to the target file: one-log: true"
                : "to your SearchableTarget: replicatesOneLog() { return true; }");
    return new Result(
        Optional.empty(),
        Optional.empty(),
        difference.map(how -> how.observed() + advice).or(() -> undecided));
  }

  private void after(long nanos, Runnable next) {
    clients.disconnect();
    scheduler.schedule(scheduler.now() + nanos, next);
  }

  private void end(Result result) {
    clients.disconnect();
    then.accept(result);
  }

  private long waited() {
    return scheduler.now() - began;
  }
}
