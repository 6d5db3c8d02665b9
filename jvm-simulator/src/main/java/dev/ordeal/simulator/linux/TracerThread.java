package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.ForeignAccess;
import dev.ordeal.simulator.linux.ptrace.NativeAccess;
import dev.ordeal.simulator.linux.ptrace.Spawner;
import dev.ordeal.simulator.linux.ptrace.SpinWatchdog;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Lets platform threads take turns with the thread that has created it, since an ordinary JVM does
 * not let us schedule virtual threads. Linux takes requests of ptrace only from that thread, so the
 * others hand them over.
 */
public final class TracerThread implements NativeAccess, AutoCloseable {
  private final NativeAccess linux = new ForeignAccess();
  private final Thread tracer = Thread.currentThread();
  final Spawner spawner;
  final SpinWatchdog watchdog;
  private volatile Thread running = tracer;

  /** What the thread whose turn it is has asked for; null at the end of the turn. */
  private Runnable request;

  /** Makes the calling thread a tracer. */
  public TracerThread() {
    spawner = new Spawner(this, 0);
    watchdog = SpinWatchdog.start(new ForeignAccess());
    spawner.confine();
  }

  /** Returns a thread that waits for its first turn. */
  Thread start(String name, Runnable body) {
    Thread thread =
        new Thread(
            () -> {
              awaitTurn();
              try {
                body.run();
              } finally {
                wake(tracer);
              }
            },
            name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Runs a thread until it ends, or ends its turn. */
  void giveTurn(Thread thread) {
    switchTo(thread);
    while (request != null) {
      request.run();
      request = null;
      switchTo(thread);
    }
  }

  /** Returns when the calling thread has its next turn. */
  void endTurn() {
    switchTo(tracer);
  }

  private void switchTo(Thread next) {
    wake(next);
    awaitTurn();
  }

  private void wake(Thread next) {
    running = next;
    LockSupport.unpark(next);
  }

  private void awaitTurn() {
    boolean interrupted = false;
    while (running != Thread.currentThread()) {
      LockSupport.park();
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public <T> T inTracer(Supplier<T> work) {
    if (Thread.currentThread() == tracer) {
      return work.get();
    }
    CompletableFuture<T> result = CompletableFuture.supplyAsync(work, task -> request = task);
    switchTo(tracer);
    try {
      return result.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  @Override
  public long call(Sys call, long a, long b, long c, long d, long e, long f) {
    return call == Sys.PTRACE || call == Sys.WAIT4
        ? inTracer(() -> linux.call(call, a, b, c, d, e, f))
        : linux.call(call, a, b, c, d, e, f);
  }

  @Override
  public int callFunction(String name, long... arguments) {
    return linux.callFunction(name, arguments);
  }

  @Override
  public ByteBuffer view(long address, int length) {
    return linux.view(address, length);
  }

  /** Call it once, when all its kernels are closed. */
  @Override
  public void close() {
    watchdog.close();
    spawner.release();
    spawner.close();
  }
}
