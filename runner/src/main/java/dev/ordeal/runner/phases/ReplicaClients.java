package dev.ordeal.runner.phases;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sends the requests of a {@link ReplicaCheck}, one at a time and outside the history. */
final class ReplicaClients {
  static final String READ_LOCAL = "read-local";
  private static final long ANSWER_NANOS = 10_000_000_000L;

  private final RunningTrial trial;
  private final Map<String, Client> open = new LinkedHashMap<>();

  /** Far from the processes of the trial and of the client's check. */
  private int process = Integer.MAX_VALUE / 2;

  ReplicaClients(RunningTrial trial) {
    this.trial = trial;
  }

  void readCopy(String node, String key, Consumer<Completion> answered) {
    ask(node, new Operation(READ_LOCAL, key, null), answered);
  }

  void ask(String node, Operation operation, Consumer<Completion> answered) {
    Scheduler scheduler = trial.scheduler();
    CompletableFuture<Completion> first = new CompletableFuture<>();
    Client client = open.computeIfAbsent(node, any -> trial.deployment().client(process++, node));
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
        .thenAccept(completion ->
            scheduler.execute(() -> {
              timer.cancel();
              if (completion.type() != EventType.OK) {
                open.remove(node).close();
              }
              answered.accept(completion);
            }));
  }

  /** Closes the clients. A later request opens a new one. */
  void disconnect() {
    open.values().forEach(Client::close);
    open.clear();
  }
}
