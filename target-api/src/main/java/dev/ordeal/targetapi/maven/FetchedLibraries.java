package dev.ordeal.targetapi.maven;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.jar.JarFile;

/**
 * Adds libraries to the class path of the runnable jar, which carries no client of any system. The
 * jar names this class as its agent, since only an agent may extend the class path. Any other
 * program manages its own class path.
 */
public final class FetchedLibraries {
  private static final String CLASS_PATH = "java.class.path";

  /** Libraries that the runnable jar already has, and code that no built-in client uses. */
  private static final List<String> EXCLUDED =
      List.of(
          "org.slf4j:*",
          "ch.qos.logback:*",
          "io.netty:netty-tcnative-boringssl-static",
          "io.netty:netty-transport-native-epoll",
          "org.bouncycastle:*",
          "com.github.luben:*",
          "org.xerial.snappy:*");

  /** Why a library could not be fetched, by its coordinates; each is tried once. */
  private static final Map<String, String> FAILED = new HashMap<>();

  private static final ThreadLocal<Boolean> ASSUMED = ThreadLocal.withInitial(() -> false);

  private static volatile Optional<Agent> agent = Optional.empty();

  private record Agent(Instrumentation jvm, String jar) {}

  private FetchedLibraries() {}

  /** Called by {@code java -jar}. */
  public static void agentmain(String arguments, Instrumentation jvm) {
    String jar = System.getProperty(CLASS_PATH).split(File.pathSeparator, -1)[0];
    agent = Optional.of(new Agent(jvm, jar));
  }

  /** Called by a JVM that was started with the {@link #options}. */
  public static void premain(String arguments, Instrumentation jvm) {
    agentmain(arguments, jvm);
  }

  /** Returns the options with which another JVM on this class path can fetch libraries too. */
  public static List<String> options() {
    return agent.map(known -> List.of("-javaagent:" + known.jar)).orElse(List.of());
  }

  /** Returns whether this program can fetch libraries. */
  public static boolean isPossible() {
    return agent.isPresent();
  }

  /** Evaluates a query about targets as if their libraries were present, without fetching them. */
  public static <T> T assumed(Supplier<T> question) {
    ASSUMED.set(true);
    try {
      return question.get();
    } finally {
      ASSUMED.remove();
    }
  }

  /**
   * Puts a library on the class path, also for the JVMs that are started later.
   *
   * @param className one of its classes
   * @return why that failed, in one line
   */
  public static synchronized Optional<String> fetch(String coordinates, String className) {
    if (!ASSUMED.get() && !FAILED.containsKey(coordinates)) {
      try {
        for (Path jar : jars(coordinates)) {
          try (JarFile file = new JarFile(jar.toFile())) {
            agent.orElseThrow().jvm.appendToSystemClassLoaderSearch(file);
          }
          System.setProperty(CLASS_PATH, System.getProperty(CLASS_PATH) + File.pathSeparator + jar);
        }
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        // JDBC looks for drivers only once. Later ones register when they are initialized.
        if (Driver.class.isAssignableFrom(Class.forName(className, false, loader))) {
          Class.forName(className, true, loader);
        }
      } catch (IOException | ClassNotFoundException | IllegalStateException e) {
        FAILED.put(coordinates, String.valueOf(e.getMessage()));
      }
    }
    return Optional.ofNullable(FAILED.get(coordinates));
  }

  @SuppressWarnings("SystemOut") // No trial has begun that could report it.
  private static List<Path> jars(String coordinates) {
    MavenArtifacts artifacts = MavenArtifacts.ofThisUser();
    if (!artifacts.knows(List.of(coordinates), EXCLUDED)) {
      System.err.println("fetching " + coordinates + " (once)");
    }
    return artifacts.resolve(List.of(coordinates), EXCLUDED);
  }
}
