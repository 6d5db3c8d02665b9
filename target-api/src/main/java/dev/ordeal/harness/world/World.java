package dev.ordeal.harness.world;

import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.Target;
import java.time.Duration;

/**
 * The simulated machines of a test. The test itself runs on one of them, so its clock, sleep and
 * sockets are simulated, and it finds each node under its name. No fault hits that machine.
 */
public interface World {

  /** A check that fails by throwing an exception or an assertion error. */
  @FunctionalInterface
  interface Check {
    /** Runs it. */
    void run() throws Exception;
  }

  /**
   * Starts nodes, and returns when all are ready. A node whose process ends with an error later is
   * started again after a second, as an operator's supervisor would do.
   */
  Service start(Role role);

  /** Starts one node with this name. */
  default Service start(String name, Target program) {
    return start(name, 1, program);
  }

  /** Starts the given number of nodes, named name1, name2 and so on. */
  default Service start(String name, int nodes, Target program) {
    return start(new Role(name, nodes, program));
  }

  /**
   * Returns the node of a container that the test has started with Testcontainers.
   *
   * @param container a {@code GenericContainer}; the type is wider so that other tests need no
   *     Testcontainers
   */
  default Service service(AutoCloseable container) {
    throw new UnsupportedOperationException("this world has no containers");
  }

  /**
   * Lets the search hit these nodes from now until {@link #heal}: it kills, shuts down, pauses and
   * cuts them, lets their machines vanish, delays their messages and resets their connections. It
   * returns at once. Without a service, it aims at all servers and containers that the test has
   * started, and the end of the test's body heals.
   */
  default void faults(Service... victims) {
    faults("kill,pause,cut,reset,delay,vanish,shutdown", victims);
  }

  /**
   * Lets the search hit these nodes with only the named faults.
   *
   * @param faults some of kill, shutdown, vanish, power, pause, cut, reset, delay, slow-disk,
   *     clock, loss, wipe and your own faults, with commas between
   */
  void faults(String faults, Service... victims);

  /**
   * Lets a connection error or time-out that leaves the test during a fault of the search end only
   * that run. A failed assertion, a hang and an error after {@link #heal} still fail the test. So
   * does a search in which no run with a fault reaches its end.
   */
  default void excuseConnectionErrors() {
    throw new UnsupportedOperationException("this world has no search");
  }

  /**
   * Stops injecting faults, and returns when all nodes are ready. The search's active faults run
   * their full length; those that the test made by hand end after that.
   */
  void heal();

  /** Holds back what some nodes send to others; connections stay open. */
  void hold(Service from, Service to);

  /** Delivers the held messages, and ends the hold. */
  void release(Service from, Service to);

  /** Repeats a check until it passes, for at most two simulated minutes. */
  default void eventually(Check check) {
    eventually(Duration.ofMinutes(2), check);
  }

  /** Repeats a check until it passes, and throws its last failure when the limit is reached. */
  void eventually(Duration limit, Check check);
}
