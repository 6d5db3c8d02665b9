package dev.ordeal.harness;

import java.nio.file.Path;

/** Follows a trial. The trial calls it from its own threads, so it must not block. */
public interface TrialListener {

  /** A listener that ignores everything. */
  TrialListener NONE = new TrialListener() {};

  /** The plan is complete and the trial's directory exists. */
  default void planned(TrialPlan plan, Path directory) {}

  /**
   * The environment prepares the launch, such as by building images; may come many times a second.
   *
   * @param step the step at hand
   * @param detail the latest news of that step
   */
  default void preparing(String step, String detail) {}

  /**
   * Clients and nemesis begin: the trial's time is 0.
   *
   * @param environmentNanos the same moment in the environment's time
   */
  default void began(long environmentNanos) {}

  /** A node said which version of the system it runs. */
  default void version(String version) {}

  /** Something happened that a user should know, in one line. */
  default void said(String line) {}

  /** About once a second while the trial runs. */
  default void progress(Progress progress) {}

  /** The verdict is known and all files are written. */
  default void judged(TrialResult result) {}

  /** Returns a listener that passes everything to this one, then to the other. */
  default TrialListener and(TrialListener other) {
    return new BothListeners(this, other);
  }
}
