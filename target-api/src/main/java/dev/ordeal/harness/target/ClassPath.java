package dev.ordeal.harness.target;

import dev.ordeal.targetapi.maven.MavenArtifacts;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The class path of a Java program: files, followed by Maven artifacts with what they need at run
 * time. Artifacts are looked up, and downloaded if necessary, only by {@link #entries}, which needs
 * the dependency {@code dev.ordeal:resolver} for that.
 *
 * @param files jars and folders of classes
 * @param artifacts Maven coordinates, {@code group:artifact:version}; the first one decides the
 *     version of a library that several need
 * @param exclusions libraries to leave out, as {@code group:artifact}; either may be {@code *}
 */
public record ClassPath(List<Path> files, List<String> artifacts, List<String> exclusions) {
  private static final Library RESOLVER =
      new Library("dev.ordeal:resolver", "dev.ordeal.resolver.Resolution");

  /** Copies the lists. */
  public ClassPath {
    files = List.copyOf(files);
    artifacts = List.copyOf(artifacts);
    exclusions = List.copyOf(exclusions);
  }

  /** Returns a class path of jars and folders. */
  public static ClassPath of(Path... files) {
    return new ClassPath(List.of(files), List.of(), List.of());
  }

  /** Returns a class path of Maven artifacts, such as {@code org.apache.kafka:kafka_2.13:4.0.0}. */
  public static ClassPath maven(String... coordinates) {
    return new ClassPath(List.of(), List.of(coordinates), List.of());
  }

  /**
   * Returns the class path of this program, for nodes whose code is in the same project. The
   * entries of {@code --classpath} come first, so that Ordeal's libraries do not shadow them.
   */
  public static ClassPath ofThisProgram() {
    return new ClassPath(
        Stream.of("ordeal.classpath.files", "java.class.path")
            .flatMap(name -> Stream.of(System.getProperty(name, "").split(File.pathSeparator)))
            .distinct()
            .filter(entry -> !entry.isEmpty())
            .map(Path::of)
            .toList(),
        List.of(),
        List.of());
  }

  /** Returns this class path without some libraries, such as {@code ch.qos.logback:*}. */
  public ClassPath excluding(String... libraries) {
    List<String> all = new ArrayList<>(exclusions);
    all.addAll(List.of(libraries));
    return new ClassPath(files, artifacts, all);
  }

  /** Returns this class path with more jars and folders in front. */
  public ClassPath withFiles(Path... more) {
    List<Path> all = new ArrayList<>(List.of(more));
    files.stream().filter(file -> !List.of(more).contains(file)).forEach(all::add);
    return new ClassPath(all, artifacts, exclusions);
  }

  /** Returns this class path with the jar or folder in front that a class comes from. */
  public ClassPath withClassesOf(Class<?> type) {
    return withFiles(NodeClasses.of(type));
  }

  /**
   * Returns all jars and folders, as absolute paths on this machine.
   *
   * @throws IllegalStateException if an artifact cannot be found, with one line that names it
   */
  public List<Path> entries() {
    List<Path> entries = new ArrayList<>(files.stream().map(Path::toAbsolutePath).toList());
    if (!artifacts.isEmpty()) {
      Optional<String> missing = RESOLVER.missing("ClassPath.maven");
      if (missing.isPresent()) {
        throw new IllegalStateException(missing.get());
      }
      entries.addAll(MavenArtifacts.ofThisUser().resolve(artifacts, exclusions));
    }
    return entries;
  }
}
