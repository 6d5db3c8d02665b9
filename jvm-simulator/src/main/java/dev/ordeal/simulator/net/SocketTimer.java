package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import dev.ordeal.simulator.thread.Timer;

/** A timer of a socket. It belongs to the kernel, so it also runs while the process is paused. */
final class SocketTimer {
  private final ThreadLoop loop = CurrentLoop.get();
  private final Runnable task;
  private Timer timer;

  SocketTimer(Runnable task) {
    this.task = task;
  }

  /** Runs the task after a delay, instead of when it was due. */
  void set(long delayNanos) {
    cancel();
    timer = loop.schedule(loop.later(delayNanos), task);
  }

  void cancel() {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
