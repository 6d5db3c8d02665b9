package dev.ordeal.environments.stdio;

import dev.ordeal.nemesis.Evidence.Effect;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/** The processes of one node, at most one at a time. Called in the thread of the trial's loop. */
public interface NodeProgram {

  /** Receives what a process does, in the thread of the trial's loop. */
  interface Listener {
    /** Called for each line on standard output, without its line end. */
    void wrote(String line);

    /**
     * Called when the process has exited without having been killed.
     *
     * @param how its exit code and the last line of its log
     */
    void ended(String how);
  }

  /**
   * Starts a process; the last one must be gone.
   *
   * @throws IOException if the program cannot be run
   */
  void start(Listener listener) throws IOException;

  /** Writes a line to its standard input, without waiting for the process to read it. */
  void write(String line);

  /** Returns whether there is a process, paused or not. */
  boolean lives();

  /** Kills the process and its children, and waits until they are gone. */
  void kill();

  /** Pauses the process; completes with the observed effect. */
  CompletionStage<Effect> pause();

  /** Lets a paused process continue; completes with the observed effect. */
  CompletionStage<Effect> resume();
}
