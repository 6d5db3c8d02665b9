package dev.ordeal.runner.plan;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.settings.ValueType;
import java.util.function.Function;

/**
 * One option of a trial. The command line, files, {@code trial.json} and the command that repeats a
 * trial all know it by the same name, type and range.
 *
 * @param name as on the command line, without hyphens in front: {@code time-limit}
 * @param kind where else it is written
 * @param type which values it takes
 * @param description its meaning, in one line of help text
 * @param get reads it from a plan; null if the plan has no such option
 * @param set chooses it
 * @param <T> the Java type of its values
 */
public record TrialOption<T>(
    String name,
    Kind kind,
    ValueType<T> type,
    String description,
    Function<TrialPlan, T> get,
    Setter<T> set) {

  /** How files write an option. */
  public enum Kind {
    /** Identifies the trial: files of many trials list such options beside each other. */
    IDENTITY,
    /** Adjusts the trial: files write it below {@code trial:}. */
    DETAIL,
    /**
     * A setting of the environment, target or workload that has a flag of its own; written like a
     * detail.
     */
    SETTING
  }

  /** Chooses an option. */
  @FunctionalInterface
  public interface Setter<T> {
    /** Returns the trial with the option chosen. */
    Trial set(Trial trial, T value, Registry registry);
  }

  /**
   * Chooses the option as written on a command line.
   *
   * @throws IllegalArgumentException with one line that says what was expected and found
   */
  public Trial parse(Trial trial, String text, Registry registry) {
    return set.set(trial, type.parse(text), registry);
  }

  /**
   * Chooses the option by a JSON value.
   *
   * @throws IllegalArgumentException with one line that says what was expected and found
   */
  public Trial read(Trial trial, Object json, Registry registry) {
    return set.set(trial, type.read(json), registry);
  }

  /** Returns the plan's value as on a command line; null if the plan has no such option. */
  public String text(TrialPlan plan) {
    T value = get.apply(plan);
    return value == null ? null : type.text().apply(value);
  }

  /** Returns the plan's value as a JSON value; null if the plan has no such option. */
  public Object json(TrialPlan plan) {
    T value = get.apply(plan);
    return value == null ? null : type.json().apply(value);
  }

  /**
   * Checks the range of the plan's value.
   *
   * @throws IllegalArgumentException with one line that names the option and what is right
   */
  void check(TrialPlan plan) {
    T value = get.apply(plan);
    if (value != null) {
      try {
        type.check(value);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
      }
    }
  }
}
