package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells a long start from a busy loop, which the scheduler slows down: a process that starts keeps
 * opening paths that it has not tried before. All its threads share this, since one may open files
 * for another.
 */
final class Progress {
  /** More than the messages with which threads wake or poll each other. */
  private static final int BULK_BYTES = 1024;

  private final Set<Integer> openedHashes = new HashSet<>();
  private int tries;

  /**
   * Spares a thread that works through bulk input from a pipe or a Unix domain socket, as a
   * database does with a dump. An endless source is still slowed down itself.
   */
  static void noteInput(Kernel kernel, int bytes) {
    if (bytes >= BULK_BYTES) {
      kernel.progressed();
    }
  }

  /** Counts one of the {@link LoaderProbes}. */
  void addTry() {
    tries++;
  }

  void add(Call call) {
    if (call.sys() == Sys.OPEN || call.sys() == Sys.OPENAT) {
      openedHashes.add(call.subjects().hashCode());
    }
  }

  /** Returns a number that grows with each progress. */
  int count() {
    return openedHashes.size() + tries;
  }
}
