package dev.ordeal.target.nats;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.workload.Client;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** NATS servers that the user has set up and named. Each trial has its own stream and subjects. */
final class JoinedNats extends JoinedTarget implements PreparingTarget {
  private final NatsTarget nats;

  JoinedNats(NatsTarget nats) {
    super(nats);
    this.nats = nats;
  }

  private StreamAccess access(ClientView view) {
    return new StreamAccess(view.address(NatsTarget.CLIENT), runName(), System.getenv());
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return nats.ready(view, access(view));
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> {
      try (DataStream stream = new DataStream(access(view))) {
        return stream.version();
      }
    });
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() -> {
      try (DataStream stream = new DataStream(access(view))) {
        return stream.isLeader() ? Map.of("stream", view.node()) : Map.of();
      }
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return nats.client(view, access(view));
  }
}
