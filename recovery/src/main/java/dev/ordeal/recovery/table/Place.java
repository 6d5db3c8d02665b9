package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Where the copies of a stack run, and the time in which they do. */
public interface Place {
  /** Returns the loop of the search itself, in which its {@link TableMachine} runs. */
  TrialLoop loop();

  /** Returns how often the search shows its progress. */
  Duration glance();

  /** Returns what the copies share. */
  RealStack.Copies copies();

  /** Does work that blocks in a thread of its own. */
  void inThread(Runnable work);

  /**
   * Starts a fresh copy, has it take the steps of its work, and removes it.
   *
   * @return its stored run, unless its services never came up
   */
  Optional<TrialResult> run(CopyWork work) throws TrialException, IOException;
}
