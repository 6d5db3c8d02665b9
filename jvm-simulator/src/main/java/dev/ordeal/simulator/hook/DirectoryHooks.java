package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Relative paths: the JVM has one working folder, but each program has its own. */
public final class DirectoryHooks {
  private DirectoryHooks() {}

  /** Returns the name of the working folder. */
  public static String name(String real) {
    SimulatedProcess process = Running.process();
    return process == null || process.classes() == null ? real : process.directory();
  }

  /** Returns the name of the working folder as bytes, for {@code java.nio}. */
  public static byte[] bytes(byte[] real) {
    String own = name(null);
    return own == null ? real : own.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns whether {@code java.nio} must make paths absolute for the operating system. */
  public static boolean resolves(boolean real) {
    return real || name(null) != null;
  }

  /** Resolves a path against the process's working folder before the operating system sees it. */
  public static String absolute(Object caller, String path) {
    String own = path.startsWith("/") ? null : name(null);
    return own == null ? path : own + "/" + path;
  }

  /** The same for a stream that reads, which may get the host's own {@code /etc/hosts}. */
  public static String toRead(Object caller, String path) {
    SimulatedProcess process = HostNetwork.NAME_FILES.contains(path) ? Running.process() : null;
    return process == null ? absolute(caller, path) : process.network().nameFile(path);
  }

  /** Resolves a file against the process's working folder. */
  public static File absoluteFile(File file) {
    return file.isAbsolute() || name(null) == null ? file : file.getAbsoluteFile();
  }

  /** Remembers a file to delete at the exit; returns false if the caller is not simulated. */
  public static boolean deleteOnExit(String path) {
    SimulatedProcess process = Running.process();
    if (process != null) {
      process.deleteOnExit(Path.of(path).toAbsolutePath());
    }
    return process != null;
  }
}
