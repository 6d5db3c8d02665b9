package dev.ordeal.target.redis;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Call;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Adds numbers to sets and reads them, and acquires and releases locks, at the master that its
 * {@link RedisNode} names.
 *
 * <p>A lock is a key that Redis deletes when its lease ends. Its value is the fencing token.
 */
final class RedisClient extends BlockingClient<RedisNode> {
  private static final long WAIT_MILLIS = 1_000;

  /** Returns the next token, or 0 if the lock is held. */
  private static final String ACQUIRE =
      """
      if redis.call('exists', KEYS[1]) == 1 then return 0 end
      local token = redis.call('incr', KEYS[2])
      redis.call('set', KEYS[1], token, 'px', ARGV[1])
      return token
      """;

  /** Returns 1 if the lock was held with this token. */
  private static final String RELEASE =
      """
      if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
      return redis.call('del', KEYS[1])
      """;

  private final ClientView view;
  private final int replicas;
  private final Duration lease;

  /**
   * Creates a client.
   *
   * @param replicas how many replicas must have a write before it counts as acknowledged
   * @param lease after which time a lock ends by itself
   */
  RedisClient(ClientView view, int replicas, Duration lease) {
    this.view = view;
    this.replicas = replicas;
    this.lease = lease;
  }

  @Override
  protected RedisNode connect() {
    return new RedisNode(view);
  }

  @Override
  protected Object execute(RedisNode node, Operation operation)
      throws IOException, RefusedException {
    if (operation.f().equals("read-local")) {
      return execute(node.server(view.node()), operation);
    }
    Jedis master = node.server(node.master());
    Object result;
    try {
      result = execute(master, operation);
    } catch (JedisDataException e) {
      // An error reply to a single command means that it had no effect.
      throw new RefusedException(e.getMessage());
    }
    if (replicas > 0 && !operation.f().equals("read")) {
      long reached = master.waitReplicas(replicas, WAIT_MILLIS);
      if (reached < replicas) {
        throw new IOException("only " + reached + " replicas have it");
      }
    }
    return result;
  }

  private Object execute(Jedis master, Operation operation) throws RefusedException {
    String key = operation.key();
    return switch (operation.f()) {
      case "read", "read-local" ->
          master.smembers(key).stream().map(StoredText::number).sorted().toList();
      case "add" -> {
        master.sadd(key, operation.value().toString());
        yield operation.value();
      }
      case "acquire" -> {
        List<String> keys = List.of(key, key + ":token");
        Object token = master.eval(ACQUIRE, keys, List.of(Long.toString(lease.toMillis())));
        if (token.equals(0L)) {
          throw new RefusedException(Call.REFUSED + "held by another client");
        }
        yield token;
      }
      case "release" -> {
        String token = operation.value().toString();
        if (master.eval(RELEASE, List.of(key), List.of(token)).equals(0L)) {
          throw new RefusedException(Call.REFUSED + "not held with this token");
        }
        yield operation.value();
      }
      default -> throw new RefusedException("unknown function " + operation.f());
    };
  }
}
