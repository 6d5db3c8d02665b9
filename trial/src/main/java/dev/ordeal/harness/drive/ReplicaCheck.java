package dev.ordeal.harness.drive;

import dev.ordeal.harness.environment.SimulatedPrograms;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Checks that the own copy of every node still gets writes, after the final reads and outside the
 * history.
 *
 * <p>Each round writes one key anew, and a node has caught up once it shows any of these writes. So
 * a system may lose some of them, or pass one on only with the next.
 */
final class ReplicaCheck {
  private static final String KEY = "replicated";
  private static final Operation READ = new Operation("read-local", KEY, null);
  private static final Set<String> OF_REGISTERS = Set.of("read", "write", "cas", "delete");
  private static final long SECOND = 1_000_000_000L;
  private static final long ANSWER_NANOS = 10 * SECOND;
  private static final long REAL_NANOS = 30 * SECOND;
  private static final long FIRST_PAUSE_NANOS = SECOND / 10;
  private static final long LONGEST_PAUSE_NANOS = 30 * SECOND;

  private final RunningTrial trial;
  private final Scheduler scheduler;
  private final Supervisor supervisor;
  private final List<String> nodes;
  private final List<String> behind;
  private final String change;
  private final Consumer<Optional<String>> then;

  /** When the first write was acknowledged; until then, when the check began. */
  private long began;

  /** Far from the processes of the trial and of the client's check. */
  private int process = Integer.MAX_VALUE / 2;

  private long writes;
  private int writer;
  private boolean isWritten;
  private boolean wasEverWritten;
  private String lastAnswer = "";

  private ReplicaCheck(RunningTrial trial, String change, Consumer<Optional<String>> then) {
    this.trial = trial;
    this.scheduler = trial.scheduler();
    this.supervisor = new Supervisor(trial.deployment(), trial.deployment().cluster()::start);
    this.nodes = trial.withClients();
    this.behind = new ArrayList<>(nodes);
    this.change = change;
    this.then = then;
    this.began = scheduler.now();
  }

  /**
   * Checks the nodes if the target can read their copies, and tells the trial's {@link Stalls}.
   *
   * @param then told why the check could not decide; empty if it could, or does not apply
   */
  static void run(RunningTrial trial, Consumer<Optional<String>> then) {
    Set<String> known = trial.target().functions();
    Set<String> used = trial.workload().functions();
    // For other workloads, such as locks, a target has clients that know neither change.
    boolean isOnRegisters = OF_REGISTERS.containsAll(used) || !known.containsAll(used);
    String change = isOnRegisters ? "write" : "add";
    if (known.containsAll(List.of(READ.f(), change))
        && (isOnRegisters || trial.workload().name().equals("set"))
        && trial.withClients().size() > 1) {
      new ReplicaCheck(trial, change, then).write(1);
    } else {
      then.accept(Optional.empty());
    }
  }

  private void write(int attempt) {
    ask(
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
          scheduler.schedule(scheduler.now() + pause, () -> read(asked, 0));
        });
  }

  private void read(List<String> asked, int next) {
    if (next == asked.size()) {
      judge(asked);
      return;
    }
    ask(
        asked.get(next),
        READ,
        completion -> {
          Object value = completion.value();
          if (completion.type() == EventType.OK
              && (value instanceof Number || (value instanceof List<?> set && !set.isEmpty()))) {
            behind.remove(asked.get(next));
          }
          read(asked, next + 1);
        });
  }

  private void judge(List<String> asked) {
    Stalls stalls = trial.stalls();
    boolean othersGetWrites = isWritten && behind.size() < nodes.size();
    if (behind.isEmpty()) {
      stalls.recovered(asked, waited());
      then.accept(Optional.empty());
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
      fail(LivenessFailure.staleCopy(behind, nanos));
    } else {
      then.accept(
          Optional.of(
              isWritten
                  ? "read-local showed an acknowledged write at no node (" + lastAnswer + ")"
                  : "no node took a write after the final reads"));
    }
  }

  private void fail(StoppedNodes how) {
    trial.stalls().stoppedForGood(how);
    then.accept(Optional.empty());
  }

  private void ask(String node, Operation operation, Consumer<Completion> answered) {
    Client client = trial.deployment().client(process++, node);
    CompletableFuture<Completion> first = new CompletableFuture<>();
    Scheduler.Timer timer =
        scheduler.schedule(
            scheduler.now() + ANSWER_NANOS,
            () -> first.complete(Completion.info(null, "time-out")));
    client
        .invoke(operation)
        .exceptionally(failure -> Completion.info(null, failure.toString()))
        .thenAccept(first::complete);
    first
        .minimalCompletionStage()
        .thenAccept(
            completion ->
                scheduler.execute(
                    () -> {
                      timer.cancel();
                      client.close();
                      lastAnswer =
                          node
                              + ": "
                              + (completion.type() == EventType.OK
                                  ? completion.value()
                                  : completion.error());
                      answered.accept(completion);
                    }));
  }

  private long waited() {
    return scheduler.now() - began;
  }
}
