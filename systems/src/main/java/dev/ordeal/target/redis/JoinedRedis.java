package dev.ordeal.target.redis;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Redis servers that the user has set up. They have no Sentinel port, so {@link RedisNode} asks the
 * servers which is the master.
 */
final class JoinedRedis extends JoinedTarget {
  JoinedRedis(RedisTarget usual) {
    super(usual);
  }

  @Override
  public List<Port> ports() {
    return super.ports().stream().filter(port -> port.name().equals(RedisTarget.REDIS)).toList();
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try (RedisNode node = new RedisNode(view)) {
        return node.isReady();
      } catch (JedisDataException e) {
        if (String.valueOf(e.getMessage())
            .matches("(?s)(WRONGPASS|NOAUTH|DENIED|ERR .*password).*")) {
          throw new IOException(RefusedLogin.error(e.getMessage() + "; check REDISCLI_AUTH"), e);
        }
        throw e;
      }
    });
  }
}
