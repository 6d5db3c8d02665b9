package dev.ordeal.harness.target;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the modules that run trials, which a program under test must not mistake for its own.
 */
public final class OwnCode {
  /** How the names of their classes begin. */
  public static final List<String> PACKAGES =
      List.of(
          "dev.ordeal.harness.",
          "dev.ordeal.targetapi.",
          "dev.ordeal.environments.",
          "dev.ordeal.runner.",
          "dev.ordeal.recovery.",
          "dev.ordeal.search.",
          "dev.ordeal.junit.");

  /** One class of each module of the library. */
  static final List<String> OF_LIBRARY =
      List.of(
          "dev.ordeal.harness.target.Target",
          "dev.ordeal.environments.Environment",
          "dev.ordeal.harness.Trial",
          "dev.ordeal.recovery.OutcomeRule",
          "dev.ordeal.search.ClusterSearch",
          "dev.ordeal.harness.junit.SimulationTest");

  static final String OF_HARNESS = "dev.ordeal.harness.cli.Ordeal";

  private static final Pattern IN_REPOSITORY =
      Pattern.compile(
          ".*/dev[./]ordeal/(trial|target-api|environments|runner|recovery|search|junit)/\\d.*");

  private OwnCode() {}

  /** Adds the jars or folders of the library to a class path. */
  public static ClassPath withLibrary(ClassPath given) {
    ClassPath all = given;
    for (String name : OF_LIBRARY) {
      all = with(all, name);
    }
    return all;
  }

  /** Returns the jars or folders of the library and the harness, as far as this JVM has them. */
  static List<Path> files() {
    return with(withLibrary(ClassPath.of()), OF_HARNESS).files();
  }

  private static ClassPath with(ClassPath given, String name) {
    try {
      return given.withClassesOf(Class.forName(name, false, OwnCode.class.getClassLoader()));
    } catch (ClassNotFoundException lacksThatModule) {
      return given;
    }
  }

  /** Returns whether a file is a jar of the library in a repository of Maven or Gradle. */
  static boolean isInRepository(Path file) {
    return IN_REPOSITORY.matcher(file.toString()).matches();
  }
}
