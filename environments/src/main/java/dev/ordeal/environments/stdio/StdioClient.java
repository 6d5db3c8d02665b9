package dev.ordeal.environments.stdio;

import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends the operations of one process to one node, as messages. */
final class StdioClient implements Client {
  private final MessageWorld world;
  private final MessageProgram program;
  private final String workload;
  private final String node;
  private final Caller caller;
  private final Runnable counter;

  /**
   * Creates a client.
   *
   * @param counter called for each operation
   */
  StdioClient(
      MessageWorld world,
      MessageProgram program,
      String workload,
      String node,
      Caller caller,
      Runnable counter) {
    this.world = world;
    this.program = program;
    this.workload = workload;
    this.node = node;
    this.caller = caller;
    this.counter = counter;
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    counter.run();
    CompletableFuture<Completion> completion = new CompletableFuture<>();
    Map<String, Object> request = program.request(workload, operation);
    caller.call(node, request, reply -> completion.complete(outcome(operation, request, reply)));
    return completion;
  }

  private Completion outcome(Operation operation, Map<String, Object> request, Message reply) {
    try {
      return program.completion(workload, operation, reply.body());
    } catch (ProtocolException e) {
      String mistake =
          "%s answered %s with %s: %s"
              .formatted(
                  node,
                  Message.quoted(Message.json(request)),
                  Message.quoted(Message.json(reply.body())),
                  e.getMessage());
      world.violated(Rule.REPLY, mistake);
      return Completion.info(operation.value(), "malformed reply");
    }
  }

  @Override
  public void close() {
    caller.close();
  }
}
