package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.SeccompFilter;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Says what becomes of each system call. A call that is not in it is refused by name. */
final class CallTable {
  /** Answers a call in the simulated thread of its task, so it may wait. */
  interface Handler {
    /**
     * Returns the result, or a negated error number.
     *
     * @throws ErrnoException if the call fails
     * @throws IOException if the real machine fails, which ends the simulation
     */
    long answer(Call call) throws IOException;
  }

  private final Map<Sys, Handler> handlers = new EnumMap<>(Sys.class);
  private final Set<Sys> listed = EnumSet.noneOf(Sys.class);
  private final Set<Sys> free = EnumSet.noneOf(Sys.class);
  private final SeccompFilter filter = new SeccompFilter();

  void simulate(Sys call, Handler handler) {
    handlers.put(list(call), handler);
  }

  /** Simulates a call that never waits, takes no time, and lets no other thread run. */
  void simulateForFree(Sys call, Handler handler) {
    simulate(call, handler);
    free.add(call);
  }

  boolean isFree(Sys call) {
    return free.contains(call);
  }

  /** Lists calls that fail as on an older kernel, and are named if the program then fails. */
  void lack(Sys... calls) {
    for (Sys each : calls) {
      simulateForFree(
          each,
          call -> {
            call.setGap("has no " + each);
            return Errno.ENOSYS.result();
          });
    }
  }

  /** Simulates a call if an argument has any of these bits; without them it is harmless. */
  void simulateWith(Sys call, int argument, int bits, Handler handler) {
    simulate(call, handler);
    filter.allowWithout(call, argument, bits);
  }

  /**
   * Lists calls that the real kernel runs, since they never wait, and neither show nor change the
   * real machine.
   */
  void harmless(Sys... calls) {
    for (Sys call : calls) {
      filter.allow(list(call));
    }
  }

  /** Lists hints and the like, which succeed without effect. */
  void ignore(Sys... calls) {
    for (Sys call : calls) {
      filter.answer(list(call), 0);
    }
  }

  /** Lists calls that fail as on many real machines, so that programs have another way. */
  void fail(Errno error, Sys... calls) {
    for (Sys call : calls) {
      filter.answer(list(call), error.number());
    }
  }

  /** Leaves all calls that are not listed yet to the real kernel. */
  void passOthers() {
    filter.stopOnly(handlers.keySet());
  }

  private Sys list(Sys call) {
    if (!listed.add(call)) {
      throw new IllegalStateException(call + " is listed twice");
    }
    return call;
  }

  SeccompFilter filter() {
    return filter;
  }

  long answer(Call call) throws IOException {
    Handler handler = handlers.get(call.sys());
    if (handler == null) {
      throw call.kernel().refuse("the system call " + call.sys(), Errno.ENOSYS);
    }
    return handler.answer(call);
  }
}
