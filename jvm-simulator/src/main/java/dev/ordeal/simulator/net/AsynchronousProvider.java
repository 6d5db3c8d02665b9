package dev.ordeal.simulator.net;

import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;

/** Gives simulated threads their asynchronous channels. */
public final class AsynchronousProvider extends AsynchronousChannelProvider {
  /** The single, stateless instance. */
  public static final AsynchronousProvider INSTANCE = new AsynchronousProvider();

  private AsynchronousProvider() {}

  @Override
  public AsynchronousChannelGroup openAsynchronousChannelGroup(int threads, ThreadFactory factory) {
    ThreadPoolExecutor pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(threads, factory);
    // As in the JDK, the pool's threads keep the process alive.
    pool.prestartAllCoreThreads();
    return new AsynchronousGroup(this, pool);
  }

  @Override
  public AsynchronousChannelGroup openAsynchronousChannelGroup(ExecutorService pool, int first) {
    if (pool instanceof ThreadPoolExecutor threads) {
      threads.prestartCoreThread();
    }
    return new AsynchronousGroup(this, Objects.requireNonNull(pool));
  }

  @Override
  public AsynchronousServerSocketChannel openAsynchronousServerSocketChannel(
      AsynchronousChannelGroup group) {
    return new AsynchronousServer(orDefault(group));
  }

  @Override
  public AsynchronousSocketChannel openAsynchronousSocketChannel(AsynchronousChannelGroup group) {
    return new AsynchronousSocket(
        orDefault(group), new SimulatedSocketChannel(SelectorProvider.provider(), new Endpoint()));
  }

  private AsynchronousGroup orDefault(AsynchronousChannelGroup group) {
    return group == null ? new AsynchronousGroup(this, null) : (AsynchronousGroup) group;
  }
}
