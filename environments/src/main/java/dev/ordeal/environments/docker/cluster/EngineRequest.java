package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.Threads;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A request to the engine in a thread of its own, which may wait for the answer forever.
 *
 * <p>Its time limit starts anew whenever that thread has worked. On a busy machine, loading the
 * client's classes can take minutes, and the engine is not to blame for that.
 */
final class EngineRequest<T> extends FutureTask<T> {
  /** How often within its limit a waiting caller looks at the thread. */
  private static final int LOOKS = 10;

  private final Thread thread;

  private EngineRequest(String name, Callable<T> question) {
    super(question);
    thread = Threads.daemons("ordeal-docker-" + name).newThread(this);
  }

  static <T> EngineRequest<T> send(String name, Callable<T> question) {
    EngineRequest<T> request = new EngineRequest<>(name, question);
    request.thread.start();
    return request;
  }

  @Override
  public T get(long limit, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    long workedNanos = 0;
    int idleLooks = 0;
    while (true) {
      try {
        return super.get(unit.toNanos(limit) / LOOKS, TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        long before = workedNanos;
        workedNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
        idleLooks = workedNanos == before ? idleLooks + 1 : 0;
        if (idleLooks == LOOKS) {
          throw e;
        }
      }
    }
  }
}
