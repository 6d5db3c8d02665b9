package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;

/** Class loaders: each program is on a system class loader of its own. */
public final class LoaderHooks {
  private LoaderHooks() {}

  /** The end of {@link ClassLoader#getSystemClassLoader}. */
  public static ClassLoader systemLoader(ClassLoader real) {
    ClassLoader own = ofCaller();
    return own == null ? real : own;
  }

  /** Returns the system class loader of the calling program; null if the caller is none. */
  public static ClassLoader ofCaller() {
    SimulatedProcess process = Running.process();
    return process == null ? null : process.classes();
  }
}
