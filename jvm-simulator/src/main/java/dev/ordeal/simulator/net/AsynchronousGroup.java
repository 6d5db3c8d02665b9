package dev.ordeal.simulator.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.Channel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.ShutdownChannelGroupException;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A group of asynchronous channels. Each operation waits in a thread of its own, and the group's
 * pool calls the completion handler with the result.
 */
final class AsynchronousGroup extends AsynchronousChannelGroup {
  /**
   * Null for the default group, where the thread that waited calls the completion handler itself.
   */
  private final ExecutorService pool;

  private final List<Channel> channels = new ArrayList<>();
  private int operations;
  private boolean shutdown;

  AsynchronousGroup(AsynchronousChannelProvider provider, ExecutorService pool) {
    super(provider);
    this.pool = pool;
  }

  void opened(Channel channel) {
    if (shutdown) {
      throw new ShutdownChannelGroupException();
    }
    channels.add(channel);
  }

  void closed(Channel channel) {
    channels.remove(channel);
    endIfEmpty();
  }

  private void endIfEmpty() {
    if (shutdown && channels.isEmpty() && operations == 0) {
      pool.shutdown();
    }
  }

  /** Begins an operation that blocks, and hands its result to a handler. */
  <V, A> void begin(Callable<V> operation, A attachment, CompletionHandler<V, ? super A> handler) {
    Objects.requireNonNull(handler);
    if (pool != null && pool.isShutdown()) {
      throw new ShutdownChannelGroupException();
    }
    operations++;
    inThread(() -> {
      Runnable answer;
      try {
        V result = operation.call();
        answer = () -> handler.completed(result, attachment);
      } catch (Exception e) {
        answer = () -> handler.failed(e, attachment);
      }
      if (pool == null || pool.isShutdown()) {
        answer.run();
      } else {
        pool.execute(answer);
      }
      operations--;
      endIfEmpty();
    });
  }

  /** Begins an operation that blocks; cancelling it with an interrupt closes its channel. */
  <V> Future<V> begin(Callable<V> operation, Channel channel) {
    FutureTask<V> task =
        new FutureTask<>(operation) {
          @Override
          public boolean cancel(boolean interrupts) {
            boolean isCancelled = super.cancel(false);
            if (isCancelled && interrupts) {
              try {
                channel.close();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            }
            return isCancelled;
          }
        };
    inThread(task);
    return task;
  }

  private static void inThread(Runnable task) {
    Thread thread = new Thread(task, "asynchronous channel");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public boolean isShutdown() {
    return shutdown;
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public void shutdown() {
    shutdown = true;
    endIfEmpty();
  }

  @Override
  public void shutdownNow() throws IOException {
    shutdown();
    for (Channel channel : List.copyOf(channels)) {
      channel.close();
    }
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(timeout, unit);
  }
}
