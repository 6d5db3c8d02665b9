package dev.ordeal.workload;

import java.util.Locale;

/**
 * The register workload with its settings.
 *
 * @deprecated use {@link RegisterWorkload}
 */
@Deprecated
public interface RegisterOptions extends WorkloadPlan {

  /** Ten keys of unique values, 500 operations each. */
  RegisterOptions DEFAULT = new RegisterWorkload();

  /** Which values are written, as in {@link RegisterWorkload.Values}. */
  enum Values {
    UNIQUE,
    SMALL;

    /** Returns the word on the command line. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the number of keys in use at a time. */
  int keys();

  /** Returns this workload with another number of keys in use at a time. */
  RegisterOptions keys(int keys);

  /** Returns the number of operations per key. */
  int operationsPerKey();

  /** Returns this workload with another number of operations per key. */
  RegisterOptions operationsPerKey(int operations);

  /** Returns which values are written. */
  Values values();

  /** Returns this workload with other values written. */
  RegisterOptions values(Values values);
}
