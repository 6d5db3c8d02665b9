package dev.ordeal.simulator.event;

/**
 * Something that has gone wrong within a simulated program, whatever its clients see.
 *
 * @param host the name of the program's host
 * @param kind what has gone wrong
 * @param atNanos the virtual time at which it began
 * @param sentence says it, with the threads and their places in the code
 */
public record ProgramDefect(String host, Kind kind, long atNanos, String sentence) {
  /** What has gone wrong. */
  public enum Kind {
    /** Threads wait without a time-out for locks that each other hold. */
    DEADLOCK,
    /** A thread has neither waited nor made a system call for a minute, and still does not. */
    SPIN,
    /** An {@code assert} has failed, even if the program has caught the error. */
    ASSERT,
    /**
     * A process of a Linux program has panicked or got a fatal signal, and its disk had not failed.
     */
    CRASH
  }
}
