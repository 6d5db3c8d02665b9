package dev.ordeal.simulator.linux;

/** Gives out the ids of processes and threads. Each is used once. */
final class ProcessIds {
  /** What Docker gives the child of its own process 1. */
  static final int BELOW_INIT = 7;

  private int next;

  ProcessIds(int first) {
    next = first;
  }

  static ProcessIds inContainer(boolean hasInit) {
    return new ProcessIds(hasInit ? BELOW_INIT : LinuxProcess.INIT);
  }

  int next() {
    return next++;
  }
}
