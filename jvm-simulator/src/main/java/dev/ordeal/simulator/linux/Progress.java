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
  private final Set<Integer> openedHashes = new HashSet<>();
  private int tries;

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
