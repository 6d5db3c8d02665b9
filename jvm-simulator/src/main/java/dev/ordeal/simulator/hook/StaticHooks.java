package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;

/**
 * Reads and writes the JDK's static fields that are kept per process. Each hook receives the value
 * of the real field and the field's number.
 */
public final class StaticHooks {
  private StaticHooks() {}

  /** Returns the field's value for the caller. */
  public static Object getObject(Object real, int field) {
    SimulatedProcess process = Running.process();
    return process == null ? real : process.jdk().get(field, real);
  }

  /** Reads a {@code long} field. */
  public static long getLong(long real, int field) {
    Object value = getObject(real, field);
    return value == null ? 0 : (Long) value;
  }

  /** Reads a field of a smaller integer type or a {@code boolean}. */
  public static int getInt(int real, int field) {
    return (int) getLong(real, field);
  }

  /**
   * Stores the value for the caller; returns the value that the real field must hold afterwards.
   */
  public static Object putObject(Object value, Object real, int field) {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return value;
    }
    process.jdk().put(field, value);
    return real;
  }

  /** Writes a {@code long} field. */
  public static long putLong(long value, long real, int field) {
    return (Long) putObject(value, real, field);
  }

  /** Writes a field of a smaller integer type or a {@code boolean}. */
  public static int putInt(int value, int real, int field) {
    return (int) putLong(value, real, field);
  }
}
