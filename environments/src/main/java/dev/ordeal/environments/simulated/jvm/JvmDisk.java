package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.simulated.machine.MachineDisk;
import dev.ordeal.simulator.process.DiskTrouble;

/** Injects disk faults into a simulated host that runs a Java program. */
record JvmDisk(DiskTrouble trouble) implements MachineDisk {
  @Override
  public void setSlow(long nanosMin, long nanosMax) {
    trouble.setSlow(nanosMin, nanosMax);
  }

  @Override
  public void setFull(boolean isFull) {
    trouble.setFull(isFull);
  }

  @Override
  public void setFailing(boolean isFailing) {
    trouble.setFailing(isFailing);
  }

  @Override
  public long forces() {
    return trouble.forces();
  }

  @Override
  public long fastestNanos() {
    return trouble.fastestNanos();
  }

  @Override
  public long slowestNanos() {
    return trouble.slowestNanos();
  }

  @Override
  public long refusals() {
    return trouble.refusals();
  }

  @Override
  public long failures() {
    return trouble.failures();
  }
}
