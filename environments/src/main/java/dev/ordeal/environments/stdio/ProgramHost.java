package dev.ordeal.environments.stdio;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.TrialLoop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs the programs of a cluster's nodes, in real or virtual time. */
public interface ProgramHost extends AutoCloseable {

  /** Returns the loop that runs the trial. */
  TrialLoop loop();

  /** Returns whether time is virtual, so that a trial can be repeated exactly. */
  boolean isVirtual();

  /**
   * Prepares the processes of a node without starting one.
   *
   * @param command the program and its arguments
   * @param directory the node's directory: its processes run in {@code data} and log to {@code
   *     node.log}
   */
  NodeProgram program(String node, List<String> command, Path directory);

  /** Returns why the result of this run means nothing, in one line; empty if it can be trusted. */
  default Optional<String> failure() {
    return Optional.empty();
  }

  /** Says what its programs have done to the real machine although they are simulated. */
  default List<String> warnings() {
    return List.of();
  }

  /**
   * Ends all processes. May be called from any thread and more than once.
   *
   * @throws EnvironmentException if one survives
   */
  @Override
  void close() throws EnvironmentException;
}
