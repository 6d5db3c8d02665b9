package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;

/**
 * Reads and writes those static fields of the JDK of which each process has its own. Each hook gets
 * what the real field holds, and the number of the field.
 */
public final class StaticHooks {
  private StaticHooks() {}

  /** Returns what the caller reads. */
  public static Object getObject(Object real, int field) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.jdk().get(field, real);
  }

  /** The same for a {@code long}. */
  public static long getLong(long real, int field) {
    Object value = getObject(real, field);
    return value == null ? 0 : (Long) value;
  }

  /** The same for smaller numbers and truth values. */
  public static int getInt(int real, int field) {
    return (int) getLong(real, field);
  }

  /** Takes what the caller writes; returns what the real field holds afterwards. */
  public static Object putObject(Object value, Object real, int field) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return value;
    }
    process.jdk().put(field, value);
    return real;
  }

  /** The same for a {@code long}. */
  public static long putLong(long value, long real, int field) {
    return (Long) putObject(value, real, field);
  }

  /** The same for smaller numbers and truth values. */
  public static int putInt(int value, int real, int field) {
    return (int) putLong(value, real, field);
  }
}
