package dev.ordeal.runner;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The workers of a {@link TrialSimulator} that have nothing to do. Thread-safe. */
final class WorkerPool implements AutoCloseable {
  private final Deque<SimulatorWorker> idle = new ArrayDeque<>();
  private final List<String> options;
  private boolean closed;

  /** Creates a pool whose JVMs get these further options. */
  WorkerPool(List<String> options) {
    this.options = options;
  }

  /** Returns an idle worker, or a new one. */
  synchronized SimulatorWorker take() {
    while (!idle.isEmpty() && idle.peek().lacksLibraries()) {
      idle.pop().close();
    }
    return idle.isEmpty() ? new SimulatorWorker(options) : idle.pop();
  }

  /** Keeps a worker for later trials, or ends it. */
  void giveBack(SimulatorWorker worker) {
    synchronized (this) {
      if (!closed && worker.canServe()) {
        idle.push(worker);
        return;
      }
    }
    worker.close();
  }

  @Override
  public synchronized void close() {
    closed = true;
    idle.forEach(SimulatorWorker::close);
    idle.clear();
  }
}
