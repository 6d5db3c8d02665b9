package dev.ordeal.simulator.linux;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Remembers which calls of a process have failed shortly before its last one. */
final class FailedCalls {
  /** "Shortly" leaves room for a stack trace, for which an interpreter reads its sources. */
  private static final int RECENT_CALLS = 500;

  private static final long RECENT_NANOS = TimeStruct.SECOND;
  private static final int MOST_NAMED = 4;

  /** The C library looks for many files here when it words an error. */
  private static final String TRANSLATIONS = "/locale/";

  /** These tell a program to wait or to try again, or that a stream is no terminal. */
  private static final Set<Errno> ROUTINE =
      EnumSet.of(
          Errno.EAGAIN,
          Errno.EINTR,
          Errno.ERESTARTSYS,
          Errno.EINPROGRESS,
          Errno.ETIMEDOUT,
          Errno.ECHILD,
          Errno.ENOTTY,
          Errno.ESPIPE);

  /**
   * What has failed, in words, with the latest last.
   *
   * @param gaps what the simulation has refused or lacked
   */
  record Recent(List<String> calls, List<String> gaps) {}

  private record Seen(String words, long call, long atNanos) {}

  private record Fault(Recent before, long atNanos) {}

  private final Deque<Seen> failed = new ArrayDeque<>();
  private final Deque<Seen> gaps = new ArrayDeque<>();
  private long count;
  private long lastNanos;
  private Optional<Fault> fault = Optional.empty();

  /** Counts a call that has been answered. */
  void add(Call call, long result) {
    count++;
    lastNanos = call.kernel().now();
    if (result >= 0) {
      return;
    }
    call.gap().ifPresent(gap -> remember(gaps, gap));
    if (Errno.of(result).filter(ROUTINE::contains).isEmpty()) {
      String words = call.inWords();
      if (!words.contains(TRANSLATIONS)) {
        remember(failed, words + " with " + Errno.nameOf(result));
      }
    }
  }

  /** Takes over what a child has met before it failed, since a script fails with its command. */
  void addOfChild(Recent child, long now) {
    lastNanos = now;
    child.calls.forEach(words -> remember(failed, words));
    child.gaps.forEach(words -> remember(gaps, words));
  }

  private void remember(Deque<Seen> all, String words) {
    all.removeIf(old -> old.words.equals(words));
    all.add(new Seen(words, count, lastNanos));
    if (all.size() > MOST_NAMED) {
      all.remove();
    }
  }

  /** Precedes the handler of a signal such as SIGSEGV, whose calls follow from the crash. */
  void beforeCrashHandler(long now) {
    lastNanos = now;
    fault = Optional.of(recentFault().orElseGet(() -> new Fault(recent(), now)));
  }

  private Optional<Fault> recentFault() {
    return fault.filter(each -> lastNanos - each.atNanos <= RECENT_NANOS);
  }

  /** Returns what has preceded the end of the process. */
  Recent beforeEnd(long now) {
    lastNanos = now;
    return recentFault().map(Fault::before).orElseGet(this::recent);
  }

  Recent recent() {
    return new Recent(recent(failed), recent(gaps));
  }

  private List<String> recent(Deque<Seen> all) {
    return all.stream()
        .filter(
            each -> count - each.call <= RECENT_CALLS && lastNanos - each.atNanos <= RECENT_NANOS)
        .map(Seen::words)
        .toList();
  }
}
