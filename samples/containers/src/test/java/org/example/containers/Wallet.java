package org.example.containers;

import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A balance in Redis. It tries again while Redis is away. */
record Wallet(String host, int port) {
  private static final String ADD_ONCE =
      "if redis.call('sadd', 'payments', ARGV[1]) == 1 then redis.call('incrby', 'balance', ARGV[2]) end";

  void deposit(String payment, int amount) throws InterruptedException {
    if (System.getProperty("idempotent", "true").equals("true")) {
      retrying(redis -> redis.eval(ADD_ONCE, 0, payment, Integer.toString(amount)));
    } else {
      retrying(redis -> redis.incrBy("balance", amount)); // The bug: an answer can be lost.
    }
  }

  int balance() throws InterruptedException {
    return Integer.parseInt(retrying(redis -> redis.get("balance")));
  }

  private <T> T retrying(Function<Jedis, T> call) throws InterruptedException {
    while (true) {
      try (Jedis redis = new Jedis(host, port)) {
        return call.apply(redis);
      } catch (JedisException e) {
        Thread.sleep(500);
      }
    }
  }
}
