package dev.ordeal.environments.simulated;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A client with its own link to one node, which partitions do not cut. It waits three seconds for
 * an answer, like the clients of real nodes.
 */
final class SimClient implements Client {
  private static final long TIMEOUT_NANOS = 3_000_000_000L;

  private final SimWorld world;
  private final SimMachine machine;
  private final int process;
  private final SimRandom random;
  private long calls;

  SimClient(SimWorld world, SimMachine machine, int process, SimRandom random) {
    this.world = world;
    this.machine = machine;
    this.process = process;
    this.random = random;
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    CompletableFuture<Completion> outcome = new CompletableFuture<>();
    long call = ++calls;
    Scheduler.Timer limit =
        world.after(
            TIMEOUT_NANOS, () -> outcome.complete(Completion.info(operation.value(), "timed out")));
    world.after(
        latency(),
        () -> {
          world.note("call", machine.name(), process);
          machine.call(
              process,
              call,
              operation,
              completion ->
                  world.after(latency(), () -> receive(outcome, limit, operation, completion)));
        });
    return outcome;
  }

  private void receive(
      CompletableFuture<Completion> outcome,
      Scheduler.Timer limit,
      Operation operation,
      Completion completion) {
    limit.cancel();
    world.note(answered(completion.type()), machine.name(), process);
    outcome.complete(
        completion.type() == EventType.OK
            ? completion
            : new Completion(completion.type(), operation.value(), completion.error()));
  }

  private static String answered(EventType type) {
    return switch (type) {
      case OK -> "answer ok";
      case FAIL -> "answer fail";
      case INFO -> "answer info";
      case INVOKE -> throw new IllegalStateException("an invocation answers nothing");
    };
  }

  private long latency() {
    return random.between(world.conditions().clientNanosMin(), world.conditions().clientNanosMax());
  }

  /** Does nothing, since there is no connection to close. */
  @Override
  public void close() {}
}
