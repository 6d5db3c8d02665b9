package dev.ordeal.harness.runner;

import java.util.ArrayDeque;
import java.util.Deque;

/** The workers of a {@link TrialSimulator} that have nothing to do. Thread-safe. */
final class WorkerPool implements AutoCloseable {
  private final Deque<SimulatorWorker> idle = new ArrayDeque<>();
  private boolean closed;

  /** Returns an idle worker, or a new one. */
  synchronized SimulatorWorker take() {
    return idle.isEmpty() ? new SimulatorWorker() : idle.pop();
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
