package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.Threads;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Runs the same function for several nodes in parallel. */
public final class Parallel {
  private Parallel() {}

  /** Creates a pool of daemon threads. */
  public static ExecutorService workers() {
    return Executors.newCachedThreadPool(Threads.daemons("ordeal-docker"));
  }

  /**
   * Returns the results by key, in the order of the keys, when all have finished.
   *
   * @throws RuntimeException the first failure, after all have finished
   */
  public static <K, V> Map<K, V> each(Executor workers, Collection<K> keys, Function<K, V> work) {
    Map<K, CompletableFuture<V>> pending = new LinkedHashMap<>();
    for (K key : keys) {
      pending.put(key, CompletableFuture.supplyAsync(() -> work.apply(key), workers));
    }
    CompletableFuture<Void> all =
        CompletableFuture.allOf(pending.values().toArray(CompletableFuture[]::new));
    try {
      all.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
    Map<K, V> results = new LinkedHashMap<>();
    pending.forEach((key, future) -> results.put(key, future.join()));
    return results;
  }
}
