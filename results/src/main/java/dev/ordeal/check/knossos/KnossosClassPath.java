package dev.ordeal.check.knossos;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Finds Knossos on a class path and checks that it is complete. It only looks at file names and
 * loads no classes.
 */
public final class KnossosClassPath {
  private static final String CLOJURE = "clojure/java/api/Clojure.class";
  private static final List<String> KNOSSOS =
      List.of("knossos/competition.clj", "knossos/competition__init.class");
  private static final String ALL_JARS = "*";

  private final String entries;

  private KnossosClassPath(String entries) {
    this.entries = entries;
  }

  /** Returns the class path of this JVM. */
  public static KnossosClassPath ours() {
    return new KnossosClassPath(System.getProperty("java.class.path"));
  }

  /**
   * Returns another class path.
   *
   * @param entries jars, folders, or all jars of a folder as {@code folder/*}, separated as on this
   *     system
   */
  public static KnossosClassPath of(String entries) {
    return new KnossosClassPath(Objects.requireNonNull(entries, "entries"));
  }

  /** Returns one sentence on what is missing and how to get it, or null if nothing is. */
  public String missing() {
    try (URLClassLoader files = new URLClassLoader(urls(), null)) {
      boolean clojure = files.findResource(CLOJURE) != null;
      boolean knossos = KNOSSOS.stream().anyMatch(name -> files.findResource(name) != null);
      if (clojure && knossos) {
        return null;
      }
      return clojure
          ? help("Knossos (knossos:knossos)")
          : help(
              knossos
                  ? "Clojure (org.clojure:clojure)"
                  : "neither Knossos (knossos:knossos) nor Clojure (org.clojure:clojure)");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot look for Knossos on " + entries, e);
    }
  }

  /** Returns a sentence on what is missing and how to get it. */
  static String help(String what) {
    return "Knossos cannot be asked: "
        + (what.startsWith("neither") ? what + " is" : what + " is not")
        + " on the class path; name all its jars, or leave out --knossos-classpath and ORDEAL_KNOSSOS_CLASSPATH to have them fetched"
        + " (see docs/reference/checkers.md)";
  }

  /** Returns the class path for the JVM that runs Knossos: its jars and Ordeal's own classes. */
  String withBridge() {
    try {
      URL ours = KnossosClassPath.class.getProtectionDomain().getCodeSource().getLocation();
      return Path.of(ours.toURI()) + File.pathSeparator + entries;
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate Ordeal's own classes", e);
    }
  }

  private URL[] urls() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : entries.split(File.pathSeparator, -1)) {
      if (entry.equals(ALL_JARS) || entry.endsWith(File.separator + ALL_JARS)) {
        addJars(urls, Path.of(entry.substring(0, entry.length() - 1)));
      } else if (!entry.isEmpty()) {
        urls.add(url(Path.of(entry)));
      }
    }
    return urls.toArray(new URL[0]);
  }

  private static void addJars(List<URL> urls, Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.{jar,JAR}")) {
        for (Path jar : jars) {
          urls.add(url(jar));
        }
      }
    }
  }

  private static URL url(Path path) throws MalformedURLException {
    return path.toUri().toURL();
  }

  @Override
  public String toString() {
    return entries;
  }
}
