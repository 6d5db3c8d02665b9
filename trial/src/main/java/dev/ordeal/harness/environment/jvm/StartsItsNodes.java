package dev.ordeal.harness.environment.jvm;

import dev.ordeal.harness.target.Target;

/** A target whose cluster begins empty, since a test starts the nodes through a {@link TestBed}. */
public interface StartsItsNodes extends Target {}
