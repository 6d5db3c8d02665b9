package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.OptionalLong;

/**
 * Accepts the seccomp(2) filters of a container's programs, without enforcing them. A cluster of
 * Elasticsearch does not start unless it can install one.
 */
final class SeccompCalls {
  private static final int PR_GET_SECCOMP = 21;
  private static final int PR_SET_SECCOMP = 22;
  private static final int MODE_FILTER = 2;
  private static final int SET_MODE_FILTER = 1;

  /** TSYNC, LOG and SPEC_ALLOW. */
  private static final long KNOWN_FLAGS = 7;

  private SeccompCalls() {}

  static void register(CallTable table) {
    table.simulate(
        Sys.SECCOMP,
        call -> install(call, call.arg(0) == SET_MODE_FILTER && (call.arg(1) & ~KNOWN_FLAGS) == 0));
  }

  /** Answers prctl(2); empty if the option is about something else. */
  static OptionalLong control(Call call) {
    return switch (call.intArg(0)) {
      // Docker has installed a filter in every container.
      case PR_GET_SECCOMP -> OptionalLong.of(MODE_FILTER);
      case PR_SET_SECCOMP -> OptionalLong.of(install(call, call.arg(1) == MODE_FILTER));
      default -> OptionalLong.empty();
    };
  }

  private static long install(Call call, boolean isFilter) {
    if (!isFilter || (short) call.memory().readInt(call.arg(2)) == 0) {
      throw Errno.EINVAL.error();
    }
    if (!call.credentials().capabilities().gainsNothing()) {
      throw Errno.EACCES.error();
    }
    call.kernel().note("the simulation accepts a seccomp filter, but does not enforce it");
    return 0;
  }
}
