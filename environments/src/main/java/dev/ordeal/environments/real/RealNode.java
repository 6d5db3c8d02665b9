package dev.ordeal.environments.real;

import dev.ordeal.environments.FsyncTimes;
import dev.ordeal.nemesis.Evidence.Effect;
import java.io.IOException;
import java.util.Optional;

/**
 * The process of one node, across kills and restarts. Each action blocks, and returns what it
 * observed. The actions of one node never overlap; those of different nodes do.
 */
public interface RealNode {

  /** The state of the process. */
  enum State {
    RUNNING,
    PAUSED,
    /** It was killed, or has exited. */
    ENDED
  }

  /** Returns the node's name. */
  String node();

  /** Returns the state; may be called at any time. */
  State state();

  /** Describes how the process has ended. */
  String exit();

  /** Starts a process that is not paused, unless it runs, and waits until it accepts clients. */
  Effect start() throws IOException, InterruptedException;

  /** Kills the process in any state. */
  Effect kill();

  /** Asks a process that is not paused to end, and kills it if it does not. */
  Effect shutDown() throws IOException, InterruptedException;

  /** Stops a process that has not ended. */
  Effect pause() throws IOException;

  /** Lets a process continue that has not ended. */
  Effect resume() throws IOException;

  /** Kills one program of a running node. */
  Effect killProgram(String program) throws IOException, InterruptedException;

  /** Starts one program of a running node. */
  Effect startProgram(String program) throws IOException, InterruptedException;

  /**
   * Stops the process, so that it cannot acknowledge a write that is lost; then lets the disk lose
   * what was not forced, and kills the process.
   */
  Effect powerOff(RealDisk disk) throws IOException;

  /**
   * Limits how many writes a second the node can make, or lifts the limit if it is 0.
   *
   * @return how long some fsyncs took then; empty if that needs a process, and none runs
   */
  Optional<FsyncTimes> limitWrites(RealDisk disk, int writes);

  /** Returns whether such a limit also holds for the node's next process. */
  boolean keepsWriteLimit();
}
