package dev.ordeal.harness.junit;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.simulator.SimulatorJvm;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Loads Ordeal again with its own versions of its libraries, if the project has chosen others. The
 * test and its programs keep the project's.
 */
final class OwnLibraries extends URLClassLoader {
  static final List<String> ARTIFACTS =
      List.of(
          "com.fasterxml.jackson.core:jackson-databind:2.23.1",
          "com.fasterxml.jackson.core:jackson-core:2.23.1",
          "com.fasterxml.jackson.core:jackson-annotations:2.23",
          "de.siegmar:fastcsv:4.4.1",
          "gg.jte:jte-runtime:3.2.5",
          "org.hdrhistogram:HdrHistogram:2.2.2");

  private static final List<String> SHARED =
      List.of("org.junit.", "org.opentest4j.", SimulationTest.class.getName());

  private static Optional<ClassLoader> chosen = Optional.empty();

  private OwnLibraries(URL[] classPath) {
    super(classPath, ClassLoader.getPlatformClassLoader());
  }

  /** Returns the jars of the project that have another version. */
  static List<String> replaced() {
    return ClassPath.ofThisProgram().files().stream()
        .map(each -> String.valueOf(each.getFileName()))
        .filter(jar ->
            ARTIFACTS.stream()
                .map(each -> each.split(":", 3))
                .anyMatch(own ->
                    jar.matches(own[1] + "-\\d.*") && !jar.equals(own[1] + "-" + own[2] + ".jar")))
        .toList();
  }

  /** Returns the loader for a search. */
  static synchronized ClassLoader loader() {
    if (chosen.isEmpty()) {
      // Spring Boot 3.5 has Jackson 2.19, which is known to work.
      boolean fits =
          replaced().stream().allMatch(jar -> jar.matches("jackson-[a-z]+-2\\.(19|[2-9]\\d)\\..*"));
      chosen = Optional.of(fits ? OwnLibraries.class.getClassLoader() : fetched());
    }
    return chosen.get();
  }

  private static ClassLoader fetched() {
    try {
      List<Path> jars = ClassPath.maven(ARTIFACTS.toArray(String[]::new)).entries();
      List<URL> urls = new ArrayList<>();
      for (Path each :
          Stream.concat(jars.stream(), ClassPath.ofThisProgram().files().stream()).toList()) {
        urls.add(each.toUri().toURL());
      }
      System.setProperty(
          SimulatorJvm.LIBRARIES,
          jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
      return new OwnLibraries(urls.toArray(URL[]::new));
    } catch (MalformedURLException | RuntimeException e) {
      System.err.println(
          "Ordeal tries the project's "
              + String.join(", ", replaced())
              + ", since it cannot fetch its own versions: "
              + e.getMessage());
      return OwnLibraries.class.getClassLoader();
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    return SHARED.stream().anyMatch(name::startsWith)
        ? OwnLibraries.class.getClassLoader().loadClass(name)
        : super.loadClass(name, resolve);
  }
}
