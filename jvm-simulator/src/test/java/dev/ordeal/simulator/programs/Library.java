package dev.ordeal.simulator.programs;

import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Loads a native library that all hosts share, and looks for one of its functions. */
@SuppressWarnings("restricted")
public final class Library {
  private Library() {}

  /**
   * Prints whether the program's own classes can call it. A first argument chooses a library that
   * takes no locks.
   */
  public static void main(String[] arguments) throws Exception {
    Path library = Path.of(arguments[arguments.length - 1]).resolveSibling("shared.so");
    if (!Files.exists(library)) {
      Files.copy(
          Path.of(
              System.getProperty("java.home"),
              arguments.length > 1 ? "lib/libjaas.so" : "lib/libprefs.so"),
          library);
    }
    System.load(library.toString());
    System.load(library.toString());
    Optional<?> function =
        SymbolLookup.loaderLookup()
            .find(
                arguments.length > 1
                    ? "Java_com_sun_security_auth_module_UnixSystem_getUnixInfo"
                    : "Java_java_util_prefs_FileSystemPreferences_chmod");
    System.out.println("found " + function.isPresent());
  }
}
