package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.security.ProtectionDomain;

/** Class loaders: each program is on a system class loader of its own. */
public final class LoaderHooks {
  private LoaderHooks() {}

  /** The end of {@link ClassLoader#getSystemClassLoader}. */
  public static ClassLoader systemLoader(ClassLoader real) {
    SimulatedProcess process = Running.process();
    return process == null || process.classes() == null ? real : process.classes();
  }

  /** The end of the constructor of each loader. */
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

  /** Returns the system class loader of the calling process; null if the caller is none. */
  public static ClassLoader ofCaller() {
    return Running.process() == null ? null : ClassLoader.getSystemClassLoader();
  }
}
