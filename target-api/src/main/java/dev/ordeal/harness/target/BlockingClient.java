package dev.ordeal.harness.target;

import dev.ordeal.history.Operation;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.targetapi.request.SentRequests;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import dev.ordeal.workload.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A client that waits for its answers, as most client libraries do. It has a thread and a
 * connection of its own, and connects again after a failure. Of each operation it claims no more
 * than it can know:
 *
 * <ul>
 *   <li>{@code ok} if {@link #execute} returns;
 *   <li>{@code fail} if {@link #connect} throws, since nothing was sent, or if {@link #execute}
 *       throws a {@link RefusedException};
 *   <li>{@code info} if {@link #execute} throws anything else. A {@link #isHarmless harmless}
 *       operation is {@code fail} instead.
 * </ul>
 *
 * @param <C> the connection, which can be closed while another thread waits for an answer
 */
public abstract class BlockingClient<C extends AutoCloseable> implements Client {
  private static final Log LOG = Log.of(BlockingClient.class);

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(task -> daemon(task, getClass().getSimpleName()));

  private C connection;
  private boolean closed;

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Connects to the node, without changing anything there; gives up after a second or two. */
  protected abstract C connect() throws Exception;

  /**
   * Executes an operation and returns its result: the value that was read, or for a change the
   * operation's own value.
   *
   * @throws RefusedException if the system surely did not execute it and never will
   * @throws Exception if nobody knows; the connection is closed then
   */
  protected abstract Object execute(C connection, Operation operation) throws Exception;

  /**
   * Returns whether the operation changes nothing unless {@link #execute} returns. By default, only
   * {@code read} and {@code watch} are so.
   */
  protected boolean isHarmless(Operation operation) {
    return operation.f().equals("read") || operation.f().equals("watch");
  }

  @Override
  public final CompletionStage<Completion> invoke(Operation operation) {
    return CompletableFuture.supplyAsync(() -> completion(operation), thread);
  }

  private Completion completion(Operation operation) {
    C used;
    try {
      used = connected();
    } catch (Exception e) {
      return Completion.fail(operation.value(), "not sent: " + reason(e));
    }
    try {
      return Completion.ok(SentRequests.during(() -> execute(used, operation)));
    } catch (RefusedException e) {
      return Completion.fail(operation.value(), e.getMessage());
    } catch (Exception e) {
      disconnect();
      return isHarmless(operation)
          ? Completion.fail(operation.value(), reason(e))
          : Completion.info(operation.value(), reason(e));
    }
  }

  private String reason(Exception e) {
    // Probably a mistake in the client, and not a failure of the system.
    if (e instanceof RuntimeException && e.getClass().getPackageName().equals("java.lang")) {
      LOG.warn("{} failed", getClass().getSimpleName(), e);
      return e.toString();
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  private C connected() throws Exception {
    synchronized (this) {
      if (connection != null) {
        return connection;
      }
    }
    C made = connect(); // Not under the lock, because it waits and close() must not.
    synchronized (this) {
      if (!closed) {
        connection = made;
        return made;
      }
    }
    made.close();
    throw new IllegalStateException("the client is closed");
  }

  /** Closes the connection in another thread, because some libraries wait for the server then. */
  private synchronized void disconnect() {
    if (connection != null) {
      C last = connection;
      connection = null;
      daemon(() -> close(last), getClass().getSimpleName() + "-close").start();
    }
  }

  private void close(C last) {
    try {
      last.close();
    } catch (Exception e) {
      // It cannot be used any more either way.
    }
  }

  @Override
  public final synchronized void close() {
    closed = true;
    thread.shutdown();
    disconnect();
  }
}
