package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.security.ProtectionDomain;

/** Class loaders: each program has its own system class loader. */
public final class LoaderHooks {
  private LoaderHooks() {}

  /** Replaces the result of {@link ClassLoader#getSystemClassLoader} with the program's loader. */
  public static ClassLoader systemLoader(ClassLoader real) {
    SimulatedProcess process = Running.process();
    return process == null || process.classes() == null ? real : process.classes();
  }

  /** Called at the end of every class loader's constructor. */
  public static void created(ClassLoader loader) {
    SimulatedProcess process = Running.process();
    if (process != null) {
      process.options().grant(loader);
    }
  }

  /** Defines a class if a Java agent of the program changes it; returns null otherwise. */
  public static Class<?> transformed(
      ClassLoader loader, String name, byte[] data, int from, int length, ProtectionDomain domain) {
    SimulatedProcess process = Running.process();
    boolean isOfJvm = loader.getClass().getName().startsWith("jdk.internal.");
    return process == null || isOfJvm
        ? null
        : process.agents().define(loader, name, data, from, length, domain);
  }

  /**
   * Returns the system class loader of the calling process; null if the caller is not simulated.
   */
  public static ClassLoader ofCaller() {
    return Running.process() == null ? null : ClassLoader.getSystemClassLoader();
  }
}
