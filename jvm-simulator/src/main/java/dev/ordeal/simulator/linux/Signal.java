package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A signal on its way.
 *
 * @param code its {@code si_code}
 * @param sender the process that has sent it, or the child or timer that it is about
 * @param value the child's status, or the value of a timer
 */
record Signal(int number, int code, int sender, long value) {
  static final int SIGHUP = 1;
  static final int SIGINT = 2;
  static final int SIGQUIT = 3;
  static final int SIGABRT = 6;
  static final int SIGKILL = 9;
  static final int SIGSEGV = 11;
  static final int SIGPIPE = 13;
  static final int SIGALRM = 14;
  static final int SIGTERM = 15;
  static final int SIGCHLD = 17;
  static final int SIGSTOP = 19;
  static final int SIGWINCH = 28;
  static final int LAST = 64;
  static final int SI_USER = 0;
  static final int SI_KERNEL = 0x80;
  static final int SI_TIMER = -2;
  static final int SI_TKILL = -6;

  private static final int SIGRTMIN = 34;
  private static final int CLD_EXITED = 1;
  private static final int CLD_KILLED = 2;
  private static final List<String> NAMES =
      List.of(
          ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT "
                  + "CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
              .split(" "));

  static final long IGNORED_BY_DEFAULT = set("CHLD", "CONT", "URG", "WINCH");
  static final long STOPPING = set("STOP", "TSTP", "TTIN", "TTOU");

  /** Those by which a process dies of its own mistake. */
  static final long CRASHES = set("ILL", "TRAP", "ABRT", "BUS", "FPE", "SEGV");

  static Signal ofChild(int child, ExitStatus status) {
    return status.isSignal()
        ? new Signal(SIGCHLD, CLD_KILLED, child, status.signal())
        : new Signal(SIGCHLD, CLD_EXITED, child, status.shellCode());
  }

  static String name(int number) {
    return number <= NAMES.size() ? "SIG" + NAMES.get(number - 1) : "signal " + number;
  }

  /** Returns the number of a signal such as {@code SIGINT}, {@code INT} or {@code 2}. */
  static int numberOf(String text) {
    String name = text.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
    int number = NAMES.indexOf(name) + 1;
    if (name.matches("(RTMIN\\+)?\\d\\d?")) {
      number = Integer.parseInt(name.replace("RTMIN", "")) + (name.startsWith("RT") ? SIGRTMIN : 0);
    }
    if (number < 1 || number > LAST) {
      throw new IllegalArgumentException(
          "there is no signal " + text + "; name one such as SIGTERM");
    }
    return number;
  }

  private static long set(String... names) {
    return Stream.of(names).mapToLong(name -> 1L << NAMES.indexOf(name)).sum();
  }

  static long bit(int number) {
    return 1L << (number - 1);
  }

  boolean isIn(long set) {
    return (set & bit(number)) != 0;
  }

  /** Adds it to the pending signals. Only real-time signals can be pending twice. */
  void addTo(List<Signal> pending) {
    if (number > NAMES.size() || pending.stream().noneMatch(other -> other.number == number)) {
      pending.add(this);
      pending.sort(Comparator.comparingInt(Signal::number));
    }
  }

  /** Returns its {@code siginfo_t}. */
  byte[] info(int user) {
    return Struct.of(Ptrace.SIGNAL_INFO_BYTES)
        .putInt(number)
        .putInt(0)
        .putInt(code)
        .putInt(0)
        .putInt(sender)
        .putInt(code == SI_TIMER ? 0 : user)
        .putLong(value)
        .array();
  }
}
