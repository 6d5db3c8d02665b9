package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.recovery.RecoveryListener;
import dev.ordeal.harness.recovery.RecoveryResult;
import java.io.IOException;
import java.util.Optional;

/** Where copies of a stack run. */
public interface Place {
  /** The work of one copy. */
  interface Work extends RecoveryListener {
    void say(String words);

    /** Hears what the copy waits for. */
    void working(String activity);

    /** Returns the next job, once the tests pass on the copy. Without one, the copy ends. */
    Optional<Job> next();

    void learn(Report report);

    void failedToStart(RecoveryResult why);
  }

  /** Starts a fresh copy, has it do jobs until one does not pass, and removes it. */
  void run(Work work) throws TrialException, IOException;
}
