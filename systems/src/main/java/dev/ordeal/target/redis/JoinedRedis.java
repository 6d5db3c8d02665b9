package dev.ordeal.target.redis;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Redis servers that the user has set up. They have no Sentinel port, so {@link RedisNode} asks the
 * servers which is the master.
 */
record JoinedRedis(RedisTarget redis) implements Target {
  @Override
  public String name() {
    return redis.name();
  }

  @Override
  public String description() {
    return "a master of Redis and its replicas";
  }

  @Override
  public List<Port> ports() {
    return redis.ports().stream().filter(port -> port.name().equals(RedisTarget.REDIS)).toList();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("these nodes run already");
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return redis.ready(view);
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return redis.version(view);
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return redis.leaders(view);
  }

  @Override
  public Client client(int process, ClientView view) {
    return redis.client(process, view);
  }
}
