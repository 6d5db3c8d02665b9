package dev.ordeal.workload;

import dev.ordeal.workload.settings.Settings;

/**
 * Says what clients will do, and who judges it, before a seed has decided any draw. The same plan
 * and seed always make the same workload, so a trial can be repeated.
 *
 * <p>A workload of your own is one of these. For a single test a lambda that makes a {@link
 * Workload} from a seed is enough. To be named on the command line it is a class with a public
 * constructor without arguments, listed in {@code
 * META-INF/services/dev.ordeal.workload.WorkloadPlan}.
 */
@FunctionalInterface
public interface WorkloadPlan {

  /** Makes the workload; every draw that it will make comes from the seed. */
  Workload draw(long seed);

  /** Returns the workload's name on the command line and in reports. */
  default String name() {
    return draw(0).name();
  }

  /** Returns one line that says what clients do and what must hold. */
  default String description() {
    return "";
  }

  /** Returns what can be set, with the present values. */
  default Settings settings() {
    return Settings.NONE;
  }

  /** Returns this workload with other values of its {@link #settings}. */
  default WorkloadPlan with(Settings chosen) {
    settings().requireUnchanged(chosen, "workload " + name());
    return this;
  }
}
