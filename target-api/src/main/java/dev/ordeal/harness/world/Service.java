package dev.ordeal.harness.world;

import java.time.Duration;
import java.util.List;

/**
 * The nodes that a test has started together, or one of them. Each method acts on all its nodes.
 * What a test does to them by hand lasts until it undoes it or calls {@link World#heal}.
 */
public interface Service {

  /** Returns the role's name, or the host name if it is a single node. */
  String name();

  /** Returns a service for each of its nodes. */
  List<Service> nodes();

  /** Returns one of its nodes, counted from 1. */
  Service node(int number);

  /** Returns where clients reach it, also after a restart: {@code kafka1:9092,kafka2:9092}. */
  String address();

  /** Returns the URL of its first node, such as {@code http://shop1:8080} or a JDBC URL. */
  String url();

  /** Ends the processes as {@code kill -9} does; their files stay. */
  void kill();

  /** Cuts the power of the machines, which loses all writes that were not fsynced. */
  void powerOff();

  /** Kills the processes that still run, starts all again and returns when they are ready. */
  void restart();

  /** Stops all threads where they are. */
  void pause();

  /** Lets paused processes continue. */
  void resume();

  /** Cuts each node off from all other nodes; the test still reaches it. */
  void cut();

  /** Ends a {@link #cut}. */
  void rejoin();

  /** Resets all connections, which loses the data in flight. */
  void resetConnections();

  /** Sets the time of day ahead, or back if the duration is negative. A heal does not undo this. */
  void moveClock(Duration by);

  /**
   * Waits for at most two simulated minutes until a node has printed a line with this text, and
   * returns the line. It looks at the lines since the last restart or the last line it returned.
   */
  String awaitLog(String text);
}
