package dev.ordeal.junit.world;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.Server;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.simulator.hook.MockHooks;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The class path of a test inside the simulation. */
final class TestClassPath {
  /** Build tools bring the jars of these classes themselves, beside the project's class path. */
  private static final List<String> OF_JUNIT =
      List.of(
          "org.junit.platform.launcher.Launcher",
          "org.junit.platform.engine.TestEngine",
          "org.junit.jupiter.engine.JupiterTestEngine");

  /** Mockito's usual plugins attach an agent, which would change the classes of all hosts. */
  private static final Map<String, String> MOCKITO_PLUGINS =
      Map.of(
          "MockMaker",
          "creation.bytebuddy.ByteBuddyMockMaker",
          "MemberAccessor",
          "util.reflection.ReflectionMemberAccessor");

  private TestClassPath() {}

  /** Returns the one that the command line was given, or else that of this JVM. */
  static List<String> ofReplay() {
    String given = System.getProperty(UserClassPath.FILES_PROPERTY);
    return given == null
        ? texts(Server.projectClassPath().files())
        : List.of(given.split(File.pathSeparator, -1));
  }

  /** Returns that of a test of this JVM; Mockito's settings go into the run store. */
  static List<String> of(TestMethod test, Path store) {
    List<Path> all = new ArrayList<>(Server.projectClassPath().files());
    if (!test.junitId().isEmpty()) {
      OF_JUNIT.forEach(name ->
          find(name).ifPresent(type -> all.addAll(ClassPath.of().withClassesOf(type).files())));
    }
    if (hasMockito5()) {
      all.add(mockitoSettings(store.resolve(MockHooks.SETTINGS)));
    }
    return texts(all);
  }

  /** Earlier versions make subclasses by default, and lack this method. */
  private static boolean hasMockito5() {
    return find("org.mockito.ArgumentMatcher").stream()
        .flatMap(type -> Stream.of(type.getMethods()))
        .anyMatch(method -> method.getName().equals("type"));
  }

  private static Path mockitoSettings(Path folder) {
    try {
      Path plugins = Files.createDirectories(folder.resolve("mockito-extensions"));
      for (Map.Entry<String, String> each : MOCKITO_PLUGINS.entrySet()) {
        // Without truncating, since another test may be reading it.
        Files.writeString(
            plugins.resolve("org.mockito.plugins." + each.getKey()),
            "org.mockito.internal." + each.getValue(),
            StandardOpenOption.CREATE);
      }
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + folder, e);
    }
  }

  private static Optional<Class<?>> find(String name) {
    try {
      return Optional.of(
          Class.forName(name, false, Thread.currentThread().getContextClassLoader()));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  private static List<String> texts(List<Path> files) {
    return files.stream().map(each -> each.toAbsolutePath().toString()).distinct().toList();
  }
}
