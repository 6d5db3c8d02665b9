package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.kept.KeptClasses;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Native code. A JVM loads each library once, so every process gets a copy of its own. Native code
 * is not simulated, so the trial reports which parts of the real machine it can reach.
 */
public final class LibraryHooks {
  /** A part of the real machine, and the C library functions that give access to it. */
  private record Part(String name, List<String> functions) {}

  private static final List<Part> PARTS =
      List.of(
          new Part("clock", List.of("clock_gettime", "gettimeofday", "time", "dlsym")),
          new Part("network", List.of("socket", "connect", "dlsym")),
          new Part("disk", List.of("open", "open64", "openat", "fopen", "fopen64", "dlsym")),
          new Part("random numbers", List.of("getrandom", "getentropy", "syscall", "dlsym")));

  /**
   * With these a library can hold what must end with its process: threads, locks, connections,
   * objects.
   */
  private static final List<String> STATEFUL =
      List.of(
          "JNI_OnLoad",
          "dlsym",
          "pthread_create",
          "socket",
          "flock",
          "lockf",
          "fcntl",
          "fcntl64",
          "mmap",
          "mmap64");

  /** The classes for which the running thread loads a library, if they are kept. */
  private static Optional<KeptClasses> loading = Optional.empty();

  private LibraryHooks() {}

  static void loadsFor(Class<?> caller) {
    if (Running.process() != null) {
      loading = Optional.ofNullable(caller).map(type -> Keeping.of(type.getClassLoader()));
    }
  }

  /** Returns the file to load in place of a library; the same one for those of the JDK. */
  public static String fileFor(String library) throws IOException {
    SimulatedProcess process = Running.process();
    Path file = Path.of(library);
    if (CurrentLoop.isInSandbox()) {
      throw Refusals.refused("it loads the native library " + nameOf(file));
    }
    if (process == null || file.startsWith(System.getProperty("java.home"))) {
      return library;
    }
    // The names of imported functions are delimited by NUL bytes in the file.
    String content = Files.readString(file, StandardCharsets.ISO_8859_1);
    List<String> reached =
        PARTS.stream()
            .filter(
                part -> part.functions().stream().anyMatch(f -> content.contains('\0' + f + '\0')))
            .map(Part::name)
            .toList();
    if (!reached.isEmpty()) {

      Running.loop()
          .note(
              "the native library "
                  + nameOf(file)
                  + " can reach the real "
                  + String.join(", ", reached));
    }
    String copy = process.ownLibrary(library);
    if (loading.isPresent() && STATEFUL.stream().anyMatch(f -> content.contains(f + '\0'))) {
      Keeping.giveUp(loading.get(), "the program loads the native library " + file.getFileName());
      return copy;
    }
    return loading.map(kept -> kept.library(content, copy)).orElse(copy);
  }

  /** Libraries are unpacked under names with a random number or UUID. */
  private static String nameOf(Path file) {
    return file.getFileName()
        .toString()
        .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4,12}){4}|\\d{8,}", "*");
  }

  /**
   * Notes that a program is preparing to call a native function through {@code java.lang.foreign}.
   */
  public static void linking() {
    if (Running.loop() != null) {
      Running.loop()
          .note(
              "the program calls native functions, which can reach the real clock, network, disk");
    }
  }
}
