package dev.ordeal.simulator.thread;

import java.util.Optional;

/** Owns simulated threads, as a process does: they run, pause and end together. */
public abstract class ThreadOwner {
  private boolean paused;
  private boolean ended;
  private int essentialThreads;
  private long steps;
  private Optional<Sandbox> sandbox = Optional.empty();

  /** Creates an owner without threads. */
  protected ThreadOwner() {}

  /** Called when the last thread that is no daemon has ended. */
  protected abstract void lastThreadEnded();

  /** Returns how long a delay by the owner's clock takes in virtual time, in nanoseconds. */
  protected long delayOf(long nanos) {
    return nanos;
  }

  /** Returns whether its threads are gone for good. */
  public final boolean isEnded() {
    return ended;
  }

  /** Returns whether its threads wait to be resumed. */
  public final boolean isPaused() {
    return paused;
  }

  /** Returns how often one of its threads ran. */
  public final long steps() {
    return steps;
  }

  /** Confines the threads that start from now on. */
  public final void confine(Sandbox to) {
    sandbox = Optional.of(to);
  }

  protected final Optional<Sandbox> sandbox() {
    return sandbox;
  }

  final boolean mayRun() {
    return !paused && !ended;
  }

  final void setPaused(boolean isPaused) {
    paused = isPaused;
  }

  final void end() {
    ended = true;
  }

  final void countStep() {
    steps++;
  }

  final void threadStarted(boolean daemon) {
    if (!daemon) {
      essentialThreads++;
    }
  }

  final void threadEnded(boolean daemon) {
    if (!daemon && --essentialThreads == 0 && !ended) {
      lastThreadEnded();
    }
  }
}
