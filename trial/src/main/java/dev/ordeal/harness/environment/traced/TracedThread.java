package dev.ordeal.harness.environment.traced;

import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Registers;

/** A thread of a traced program, and the system call that it makes. */
final class TracedThread {
  static final long NEVER = -1;

  /** What the threads of one process share. */
  static final class Group {
    /** Whether they are all about to end. */
    boolean ending;
  }

  final int id;
  final Group group;
  final TracedProgram program;
  final ThreadMemory memory;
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
  Registers interrupted;

  TracedThread(int id, TracedProgram program, Group group, Ptrace ptrace) {
    this.group = group;
    this.id = id;
    this.program = program;
    this.memory = new ThreadMemory(ptrace, id);
    this.state = new ThreadState(id);
  }
}
