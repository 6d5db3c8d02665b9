package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.IOException;
import java.nio.file.Path;

/** Native libraries: a JVM loads each file once, so every process gets a copy of its own. */
public final class LibraryHooks {
  private LibraryHooks() {}

  /** Returns the file to load in place of a library; the same one for those of the JDK. */
  public static String fileFor(String library) throws IOException {
    SimulatedProcess process = Running.process();
    boolean isOfJdk = Path.of(library).startsWith(System.getProperty("java.home"));
    return process == null || isOfJdk ? library : process.ownLibrary(library);
  }
}
