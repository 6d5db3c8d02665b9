package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.runner.SimulatedTrial;

/** Chooses the trials of a search. Several threads call it. */
public interface Strategy {
  /** A trial, and the name under which it is reported. */
  record Choice(SeedPath path, TrialPlan plan) {}

  Choice next();

  /** Hears how a trial went. */
  void learn(SeedPath path, SimulatedTrial run);

  /** Returns how many different states the trials have reached. */
  int states();

  /** Returns whether the user has fixed a setting of the world, so that no trial draws it. */
  boolean isFixed(String setting);
}
