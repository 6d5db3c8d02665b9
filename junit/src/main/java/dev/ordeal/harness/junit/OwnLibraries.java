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
          "tools.jackson.core:jackson-databind:3.3.0",
          "tools.jackson.core:jackson-core:3.3.0",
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
        // Jackson 2 has other packages, and stands beside Jackson 3.
        .filter(jar -> !jar.matches("jackson-(core|databind)-2\\..*"))
        .filter(jar ->
            ARTIFACTS.stream()
                .map(each -> each.split(":", 3))
                .anyMatch(own ->
                    jar.matches(own[1] + "-\\d.*") && !jar.equals(own[1] + "-" + own[2] + ".jar")))
        .toList();
  }

  /** Spring Boot 4 has Jackson 3.1, which is known to work. Ordeal's needs the annotations 2.22. */
  private static boolean fit(List<String> jars) {
    boolean hasOwnJackson = jars.stream().anyMatch(jar -> jar.startsWith("jackson-databind-"));
    String annotations = hasOwnJackson ? "2\\..*" : "2\\.(2[2-9]|[3-9]\\d)\\..*";
    return jars.stream()
        .allMatch(jar ->
            jar.matches("jackson-(core|databind)-3\\.[1-9].*|jackson-annotations-" + annotations));
  }

  /** Returns the loader for a search. */
  static synchronized ClassLoader loader() {
    if (chosen.isEmpty()) {
      chosen = Optional.of(fit(replaced()) ? OwnLibraries.class.getClassLoader() : fetched());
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
