package dev.ordeal.environments.simulated.machine;

/** A simulated machine with a disk, a clock and at most one process. */
public interface Machine {

  /** Returns the node's name. */
  String name();

  /** Returns the number of starts, which identifies the current process. */
  int starts();

  /** Returns whether there is a process, paused or not. */
  boolean lives();

  /** Returns whether there is a process that is not paused. */
  boolean runs();

  /** Returns whether the last process exited by itself. */
  boolean hasHalted();

  /** Returns whether it has halted, and its restart policy leaves it so. */
  default boolean staysDown() {
    return false;
  }

  /** Returns why the last process ended. */
  String lastWords();

  /** Returns whether the process runs and accepts clients. */
  boolean isListening();

  /** Returns whether the process runs and can serve clients. */
  boolean isReady();

  /** Returns its disk, into which faults are injected. */
  MachineDisk faultyDisk();

  /** Starts a process on the data that the last one left, unless one is running. */
  void start();

  /** Kills the process; describes what happened to its data. */
  String kill(String why);

  /** Notes that a fault wants it down, even if its process has ended already. */
  default void keepDown() {}

  /** Cuts the power; describes what happened to the data. */
  String powerOff();

  /** Deletes all data; returns the number of files. */
  int erase();

  /** Stops the process where it is. */
  void pause();

  /** Lets a paused process continue. */
  void resume();

  /** Returns how often the process did something. */
  long steps();

  /** Returns how many things a paused process would do at once if it could. */
  int inputsWaiting();

  /** Returns the time of the machine's monotonic clock. */
  long nanoTime();

  /** Sets the clock forward. */
  void jumpClock(long nanos);

  /** Returns the time of day that the machine shows, in milliseconds since 1970. */
  default long wallMillis() {
    throw new UnsupportedOperationException("the time of day cannot be set here");
  }

  /** Sets the time of day ahead, or behind if negative; 0 sets it right. */
  default void shiftWallClock(long nanos) {
    throw new UnsupportedOperationException("the time of day cannot be set here");
  }

  /** Makes the clock run too fast, or too slow if negative; 0 repairs it. */
  void skewClock(long perMillion);
}
