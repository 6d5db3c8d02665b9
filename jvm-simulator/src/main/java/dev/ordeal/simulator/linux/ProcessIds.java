package dev.ordeal.simulator.linux;

/** Gives out the ids of processes and threads. Each is used once. */
final class ProcessIds {
  private int next;

  ProcessIds(int first) {
    next = first;
  }

  int next() {
    return next++;
  }
}
