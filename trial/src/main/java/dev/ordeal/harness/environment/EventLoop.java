package dev.ordeal.harness.environment;

/**
 * The loop of a trial in real time.
 *
 * @deprecated use {@link RealTimeLoop}
 */
@Deprecated
public final class EventLoop implements TrialLoop {
  private final RealTimeLoop loop = new RealTimeLoop();

  /** Begins at time zero. */
  public EventLoop() {}

  @Override
  public long now() {
    return loop.now();
  }

  @Override
  public Timer schedule(long nanos, Runnable task) {
    return loop.schedule(nanos, task);
  }

  @Override
  public void execute(Runnable task) {
    loop.execute(task);
  }

  @Override
  public void run() throws InterruptedException {
    loop.run();
  }

  @Override
  public void stop() {
    loop.stop();
  }
}
