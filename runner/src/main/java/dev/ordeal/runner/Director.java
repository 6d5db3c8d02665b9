package dev.ordeal.runner;

/** Tells the clients and the nemesis of a trial on real nodes what to do, in place of a script. */
public interface Director {
  /**
   * Directs a trial, in a thread of its own, which is interrupted if the trial ends early.
   *
   * @return whether the trial goes on to heal all faults and to read everything
   */
  boolean direct(Stage stage) throws InterruptedException;
}
