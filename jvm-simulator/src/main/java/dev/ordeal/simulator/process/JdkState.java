package dev.ordeal.simulator.process;

import dev.ordeal.simulator.thread.Pinning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.List;
import java.util.Set;

/** One process's values of the fields listed in {@link JdkStatic}. */
public final class JdkState {
  /** Stands for null, since null stands for a field that was never used. */
  private static final Object NULL = new Object();

  /** The row and the name of each field, by the number under which rewritten code knows it. */
  private static final List<JdkStatic> ROWS = new ArrayList<>();

  private static final List<String> NAMES = new ArrayList<>();

  private final Set<String> initialised = new HashSet<>();
  private Object[] values = {};

  JdkState() {}

  /** Returns the number of a field. */
  public static synchronized int numberOf(JdkStatic row, String field) {
    for (int i = 0; i < ROWS.size(); i++) {
      if (ROWS.get(i).type().equals(row.type()) && NAMES.get(i).equals(field)) {
        return i;
      }
    }
    ROWS.add(row);
    NAMES.add(field);
    return ROWS.size() - 1;
  }

  private static synchronized JdkStatic row(int field) {
    return ROWS.get(field);
  }

  /**
   * Reads a field; null also stands for zero.
   *
   * @param ofJvm the field's value outside of any process
   */
  public Object get(int field, Object ofJvm) {
    if (field >= values.length || values[field] == null) {
      JdkStatic row = row(field);
      initialise(row);
      if (field >= values.length || values[field] == null) {
        store(field, first(row, ofJvm));
      }
    }
    return values[field] == NULL ? null : values[field];
  }

  /** Writes a field. */
  public void put(int field, Object value) {
    initialise(row(field));
    store(field, value);
  }

  private void store(int field, Object value) {
    if (field >= values.length) {
      values = Arrays.copyOf(values, field + 1);
    }
    values[field] = value == null ? NULL : value;
  }

  private static Object first(JdkStatic row, Object ofJvm) {
    if (row.start() == JdkStatic.Start.DEFAULT) {
      return JdkInitialisers.defaultOf(row.type());
    }
    if (row.start() != JdkStatic.Start.INHERITED) {
      return null;
    }
    if (ofJvm instanceof Hashtable<?, ?> table) {
      return table.clone();
    }
    if (ofJvm instanceof HashMap<?, ?> table) {
      return table.clone();
    }
    // A thread that is killed keeps its monitors, so no two processes may have the same lock.
    boolean isLock = ofJvm instanceof int[] || (ofJvm != null && ofJvm.getClass() == Object.class);
    return isLock ? new Object() : ofJvm;
  }

  private void initialise(JdkStatic row) {
    if (row.start() == JdkStatic.Start.INITIALISED && initialised.add(row.type())) {
      Pinning.pin();
      try {
        JdkInitialisers.run(row.type());
      } finally {
        Pinning.unpin();
      }
    }
  }
}
