package dev.ordeal.environments;

import dev.ordeal.report.search.Connection;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.race.RaceReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A deployment of simulated Java programs, which shows more of its nodes than others can. */
public interface SimulatedPrograms {
  /**
   * Tells a listener of each event of a node, while its thread stands still. If the listener
   * returns true, it has given the loop a task, which runs before any thread goes on.
   */
  void watch(Predicate<ProgramEvent> listener);

  /** Stops all threads of the clients until {@code untilNanos}, in the loop's time. */
  void pauseClients(long untilNanos);

  /**
   * Lets TCP try again now wherever it has backed off. Call it before judging a recovery, since the
   * next retry can be two minutes away.
   */
  default void retransmit() {}

  /** Moves the clocks of all hosts ahead, including those of the tests and the jobs. */
  default void jumpClocks(long nanos) {
    throw new UnsupportedOperationException("this needs a Compose file");
  }

  /** Makes the next question for the leaders go to the nodes, however recent the last one was. */
  void forgetLeaders();

  /** Returns whether the {@link Deployment#failure} is only that the budget of steps is used up. */
  boolean isOverBudget();

  /** Returns whether it is over budget by its steps, and not by a thread that never ends one. */
  default boolean isOutOfSteps() {
    return isOverBudget();
  }

  /** Returns the shortcuts that the run has used so far. */
  default Set<Shortcut> usedShortcuts() {
    return Set.of();
  }

  /** Says of each container that cannot start from a kept disk why not. */
  default List<String> refusedShortcuts() {
    return List.of();
  }

  /** Returns how many system calls the Linux programs have made. */
  default long linuxCalls() {
    return 0;
  }

  /** Returns whether a node has a connection to another host. */
  default boolean hasConnections(String node) {
    return false;
  }

  /** Returns which services of a Compose file have connected to which so far. */
  default List<Connection> connections() {
    return List.of();
  }

  /** Resets all connections of a node, and returns how many there were. */
  default int resetConnections(String node) {
    return 0;
  }

  /** Allows this many times the steps that the world has set. */
  default void extendBudget(int factor) {}

  /**
   * Quotes a node that rejects a certificate or a licence for its date, and suggests another date.
   */
  default Optional<String> wrongDate() {
    return Optional.empty();
  }

  /** Quotes the last error in the log of the first node that has one. */
  default Optional<String> lastError() {
    return Optional.empty();
  }

  /** Describes how a node fails to serve, without saying who is at fault. */
  default String symptoms(String node) {
    return lastException(node).orElse("");
  }

  /** Returns the last exception of a node's last process, in one line. */
  Optional<String> lastException(String node);

  /**
   * Returns that exception and its root cause as separate lines. Of a Linux program it is one line
   * as it was printed, which need not name the exception.
   */
  default List<String> lastExceptionChain(String node) {
    return lastException(node).stream().toList();
  }

  /** Returns the notes that name a gap of the simulation as a possible cause of a program's end. */
  default List<String> suspectedGaps() {
    return List.of();
  }

  /** Says which service of a Compose file has yet to start, to listen or to end; empty if none. */
  default Optional<String> pendingStart() {
    return Optional.empty();
  }

  /** Returns the switches that stopped a thread, and the conflicts that were seen. */
  default RaceReport races() {
    return RaceReport.NONE;
  }

  /** Returns a sentence for each switch of a scenario that stopped no thread. */
  default List<String> missedSwitches() {
    return List.of();
  }

  /** Returns the nodes whose files a fault has damaged in this trial. */
  default List<String> damaged() {
    return List.of();
  }

  /** Returns why a test could not get what it needs, such as an image. */
  default Optional<String> setUpError() {
    return Optional.empty();
  }

  /** Returns a sentence that says why an assertion of an Antithesis SDK may have been missed. */
  default Optional<String> unreadAssertions() {
    return Optional.empty();
  }

  /** Returns whether a node has exited by itself, and its restart policy leaves it down. */
  default boolean staysDown(String node) {
    return false;
  }

  /** Returns whether a node that is a service of a Compose file has crashed since a time. */
  default boolean hasCrashedSince(String node, long nanos) {
    return false;
  }
}
