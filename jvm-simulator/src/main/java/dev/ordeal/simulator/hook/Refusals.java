package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.List;
import java.util.Locale;

/** Refuses what cannot be simulated. The trial ends then, since its result would be wrong. */
public final class Refusals {
  /** Native databases, which write and force their files without the JDK. */
  private static final List<String> STORAGE =
      List.of("rocksdb", "leveldb", "sqlite", "lmdb", "mdbx", "foundationdb");

  private Refusals() {}

  static UnsupportedOperationException refused(String what) {
    if (CurrentLoop.isInSandbox()) {
      return ContainerHooks.process().refuse(what);
    }
    ThreadLoop loop = Running.loop();
    UnsupportedOperationException refusal =
        new UnsupportedOperationException("not possible in the simulation: " + what);
    if (loop != null) {
      SimulatedProcess process = Running.process();
      refusal.printStackTrace(process.err());
      loop.report(process + ": " + what);
    }
    return refusal;
  }

  /** Refuses a channel that a program gets from the JDK's own provider. */
  public static void openRealChannel() {
    if (Running.loop() != null) {
      throw refused("the program opens a channel of sun.nio.ch, which would be a real one");
    }
  }

  /** Refuses Unix domain sockets, which would be real files and connections. */
  public static void openUnixSocket() {
    if (Running.loop() != null) {
      throw refused("the program uses a Unix domain socket");
    }
  }

  /** Hides native network libraries, so that a program falls back to {@code java.nio}. */
  public static void loadLibrary(Runtime jvm, Class<?> caller, String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    boolean isNetwork =
        lower.contains("epoll") || lower.contains("uring") || lower.contains("kqueue");
    if (isNetwork && Running.loop() != null) {
      throw new UnsatisfiedLinkError(name + " would leave the simulated network");
    }
    if (CurrentLoop.isInSandbox() && caller != null && caller.getModule().isNamed()) {
      throw refused("it loads the JDK's native library " + name);
    }
    LibraryHooks.loadsFor(caller);
    SimulatedProcess process = Running.process();
    if (process != null
        && !CurrentLoop.isInSandbox()
        && STORAGE.stream().anyMatch(lower::contains)) {
      process.disk().setNativeStorage(name);
    }
  }
}
