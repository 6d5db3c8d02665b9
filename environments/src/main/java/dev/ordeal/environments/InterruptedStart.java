package dev.ordeal.environments;

import java.util.Optional;

/**
 * The first start of a stack, in which one service or job is killed amid its calls and started
 * again. All methods are called in the thread of the trial's loop.
 */
public interface InterruptedStart {
  /** How far the start has come. */
  sealed interface State {}

  /** A service has not started, or a job has not ended. */
  record Waiting(String words) implements State {}

  /** A job has failed, or a service can never start. */
  record Failed(String words) implements State {}

  /** All services have started, and all jobs have ended. */
  record Started() implements State {}

  /**
   * Kills the service if its call has come, and starts the services that are due. Call it often.
   */
  State advance();

  /** Returns when the service was killed, in the time of the trial's loop. */
  Optional<Long> killedAtNanos();

  /** Returns how many calls the service has made until it was killed, or so far. */
  int calls();

  /** Stops waiting for the call. */
  void disarm();
}
