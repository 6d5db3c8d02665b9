package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Holds one thread of a program before a system call. Only calls that move data count, so it never
 * hits a thread that only sleeps or polls.
 */
public final class ThreadStall {
  private static final Set<Sys> WORK =
      EnumSet.of(
          Sys.READ,
          Sys.READV,
          Sys.PREAD64,
          Sys.RECVFROM,
          Sys.RECVMSG,
          Sys.WRITE,
          Sys.WRITEV,
          Sys.PWRITE64,
          Sys.PWRITEV,
          Sys.SENDTO,
          Sys.SENDMSG,
          Sys.FSYNC,
          Sys.FDATASYNC,
          Sys.MSYNC);

  private final HostKernel kernel;
  private int callsLeft;
  private boolean ended;
  private Optional<String> victim = Optional.empty();

  ThreadStall(HostKernel kernel, int call) {
    this.kernel = kernel;
    this.callsLeft = call;
  }

  void beforeCall(Task task, Sys call) {
    // Only the server is stalled, never a health check or a test command.
    if (!ended
        && victim.isEmpty()
        && WORK.contains(call)
        && task.process().origin() == kernel.firstProcess()
        && --callsLeft == 0) {
      victim =
          Optional.of(
              "thread "
                  + task.id()
                  + " ("
                  + Struct.printable(task.name())
                  + ") was held before "
                  + call);
      task.awaitUninterruptibly(() -> ended, Deadline.NEVER);
    }
  }

  boolean holds() {
    return victim.isPresent() && !ended;
  }

  /** Says which thread it has held, and where; empty if none has made the call. */
  public Optional<String> victim() {
    return victim;
  }

  /** Lets the thread go on with the next steps. */
  public void end() {
    boolean held = holds();
    ended = true;
    if (held && !kernel.isEnded()) {
      kernel.startThread("end of stall", kernel::wakeReady);
    }
  }
}
