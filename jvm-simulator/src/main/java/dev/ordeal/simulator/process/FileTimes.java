package dev.ordeal.simulator.process;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** When the files of a host were changed, by its own clock. Their real times are of no use. */
public final class FileTimes {
  private final Map<Object, Long> changes = new HashMap<>();

  private Instant beginning = HostClock.USUAL_BEGINNING;

  FileTimes() {}

  /** Sets the date at which the simulation began. */
  public void setBeginning(Instant date) {
    beginning = date;
  }

  /**
   * Returns when a file was changed, in nanoseconds since 1970. A file that no program has changed
   * is as old as the simulation.
   *
   * @param file what tells it apart from all other files
   */
  public long lastChange(Object file) {
    return changes.getOrDefault(file, TimeUnit.SECONDS.toNanos(beginning.getEpochSecond()));
  }

  /** Returns whether a program has changed a file. */
  public boolean knows(Object file) {
    return changes.containsKey(file);
  }

  /** Remembers when a file was changed. */
  public void change(Object file, long nanos) {
    changes.put(file, nanos);
  }
}
