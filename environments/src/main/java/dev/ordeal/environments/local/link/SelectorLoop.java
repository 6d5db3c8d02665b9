package dev.ordeal.environments.local.link;

import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Handles all links of a cluster in one thread: socket events, timers, and tasks from other
 * threads.
 */
final class SelectorLoop implements AutoCloseable {
  private static final Log LOG = Log.of(SelectorLoop.class);

  /** Tasks take microseconds; after this time the thread must be dead or the machine stuck. */
  private static final long PATIENCE_SECONDS = 10;

  private record Task<T>(Callable<T> work, CompletableFuture<T> result) {
    /** Runs the task and returns an action that publishes its result. */
    Runnable run() {
      try {
        T value = work.call();
        return () -> result.complete(value);
      } catch (Exception e) {
        return () -> result.completeExceptionally(e);
      }
    }
  }

  /** A callback that is due at a time. */
  private record TimedCallback(long nanos, Runnable callback) {}

  private static final long MILLI = 1_000_000L;

  private final Selector selector;

  /** Used only in the loop's thread. */
  private final Queue<TimedCallback> timers =
      new PriorityQueue<>((one, other) -> Long.signum(one.nanos() - other.nanos()));

  private final Queue<Task<?>> tasks = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private volatile boolean closing;

  SelectorLoop(String name) throws IOException {
    selector = Selector.open();
    thread = new Thread(this::loop, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the time in nanoseconds, from an arbitrary origin. */
  long now() {
    return System.nanoTime();
  }

  /**
   * Schedules a callback, which may run up to a millisecond late. Call it only in the loop's
   * thread.
   */
  void at(long nanos, Runnable callback) {
    timers.add(new TimedCallback(nanos, callback));
  }

  /** Registers a channel without interest in any event. Call it only in the loop's thread. */
  SelectionKey register(SelectableChannel channel, Runnable whenReady) throws IOException {
    channel.configureBlocking(false);
    return channel.register(selector, 0, whenReady);
  }

  /**
   * Runs a task in the loop's thread. When this returns, the kernel has also closed the channels
   * that the task closed.
   *
   * @throws IOException if the task fails, or the loop is closed
   */
  <T> T call(Callable<T> work) throws IOException {
    Task<T> task = new Task<>(work, new CompletableFuture<>());
    tasks.add(task);
    if (closing && tasks.remove(task)) {
      throw new IOException("the links are closed");
    }
    selector.wakeup();
    try {
      return task.result().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException(
          "the links' thread did not answer within " + PATIENCE_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while changing links", e);
    }
  }

  private void loop() {
    try {
      while (!closing) {
        await();
        runTasks();
        dispatch();
        runTimers();
      }
    } catch (IOException e) {
      LOG.error("the selector of the links failed", e);
    } finally {
      closing = true;
      closeEverything();
    }
  }

  private void await() throws IOException {
    TimedCallback first = timers.peek();
    if (first == null) {
      selector.select();
      return;
    }
    long left = first.nanos() - now();
    if (left <= 0) {
      selector.selectNow();
    } else {
      selector.select((left + MILLI - 1) / MILLI);
    }
  }

  private void runTimers() {
    long now = now();
    while (!timers.isEmpty() && timers.peek().nanos() - now <= 0) {
      runSafely(timers.remove().callback());
    }
  }

  private void runTasks() throws IOException {
    List<Runnable> outcomes = new ArrayList<>();
    for (Task<?> task = tasks.poll(); task != null; task = tasks.poll()) {
      outcomes.add(task.run());
    }
    if (!outcomes.isEmpty()) {
      // A closed channel keeps its port until the next selection deregisters its key.
      selector.selectNow();
      outcomes.forEach(Runnable::run);
    }
  }

  private void dispatch() {
    for (SelectionKey key : selector.selectedKeys()) {
      runSafely(() -> {
        if (key.isValid()) {
          ((Runnable) key.attachment()).run();
        }
      });
    }
    selector.selectedKeys().clear();
  }

  private static void runSafely(Runnable turn) {
    try {
      turn.run();
    } catch (CancelledKeyException e) {
      LOG.trace("a channel was closed before its event was handled", e);
    } catch (RuntimeException e) {
      // A bug in one connection must not stop the links of the whole cluster.
      LOG.error("a link failed because of a bug in the harness", e);
    }
  }

  private void closeEverything() {
    try {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      for (Task<?> task = tasks.poll(); task != null; task = tasks.poll()) {
        task.result().completeExceptionally(new IOException("the links are closed"));
      }
    }
  }

  @Override
  public void close() {
    closing = true;
    selector.wakeup();
    boolean interrupted = false;
    while (thread.isAlive() && Thread.currentThread() != thread) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
