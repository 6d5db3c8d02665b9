package dev.ordeal.harness.environment.traced;

/** A thread of a traced program, and the system call that it makes. */
final class TracedThread {
  static final long NEVER = -1;

  final int id;
  final TracedProgram program;
  final ProcessMemory memory;
  final ThreadState state;

  /** Whether it is stopped and may run on. */
  boolean held;

  /** The signal to deliver when it runs on. */
  int signal;

  /** Whether it is between the begin and the end of a system call. */
  boolean inCall;

  long call;
  long[] arguments = new long[4];

  /** Whether this call may wait for something. */
  boolean mayWait;

  /** The virtual time at which the call returns at the latest. */
  long deadline = NEVER;

  /** The register that had the time-out, and its value; 0 if the call has none. */
  int timeoutRegister;

  long timeout;

  /** Whether its deadline has passed. */
  boolean isDue;

  /** The program's registers while another call is made in place of its own; else null. */
  byte[] interrupted;

  TracedThread(int id, TracedProgram program, ProcessMemory memory) {
    this.id = id;
    this.program = program;
    this.memory = memory;
    this.state = new ThreadState(id);
  }
}
