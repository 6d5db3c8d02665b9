package dev.ordeal.simulator.linux.ptrace;

/**
 * What has happened to a traced thread.
 *
 * @param thread its real id
 * @param status see wait(2)
 */
public record Stop(int thread, int status) {
  public static final int NO_EVENT = 0;
  public static final int EXEC = 4;
  public static final int SECCOMP = 7;

  private static final int STOPPED = 0x7f;
  private static final int AT_SYSTEM_CALL = 0x85;

  /** Returns whether the thread is gone. */
  public boolean isEnd() {
    return (status & 0xff) != STOPPED;
  }

  /** Returns the event of ptrace, such as {@link #EXEC}. */
  public int event() {
    return status >> 16;
  }

  /** Returns the signal that the thread is about to get. */
  public int signal() {
    return (status >> 8) & 0xff;
  }

  /** Returns whether the thread enters or leaves a system call. */
  public boolean isAtCall() {
    return signal() == AT_SYSTEM_CALL;
  }
}
