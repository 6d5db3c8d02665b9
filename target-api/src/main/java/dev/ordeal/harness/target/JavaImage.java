package dev.ordeal.harness.target;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The container image of a {@link JavaProgram}: Debian with a Java runtime and the class path. */
public final class JavaImage {
  /** Where the image has the class path. */
  private static final String DIRECTORY = "/opt/ordeal/";

  private static final String CONTEXT = "classpath/";

  /** Begins as the Dockerfile of target-node does, so that the engine builds these layers once. */
  private static final String DOCKERFILE =
      """
      FROM debian:trixie-slim

      # iptables and iproute2 are for the nemesis, curl is for people.
      RUN apt-get update \\
          && apt-get install -y --no-install-recommends openjdk-25-jre-headless iptables iproute2 curl \\
          && rm -rf /var/lib/apt/lists/*

      """;

  private JavaImage() {}

  /**
   * Returns an image with this class path.
   *
   * @param tag its name, with a tag: {@code ordeal/zookeeper:3.9.4}
   * @throws IllegalStateException if a part of the class path cannot be found, with one line
   */
  public static Image of(String tag, ClassPath classPath) {
    return adding(new Image(tag, DOCKERFILE, Map.of()), classPath);
  }

  /** Returns an image with a class path copied into it. */
  static Image adding(Image base, ClassPath classPath) {
    Map<String, Path> context = new LinkedHashMap<>(base.context());
    names(classPath.entries())
        .forEach((name, entry) -> {
          if (Files.isDirectory(entry)) {
            for (Path file : filesBelow(entry)) {
              context.put(CONTEXT + name + "/" + entry.relativize(file), file);
            }
          } else if (!isWildcard(entry)) {
            context.put(CONTEXT + name, entry);
          }
        });
    return new Image(
        base.tag(), base.dockerfile() + "COPY " + CONTEXT + " " + DIRECTORY + "\n", context);
  }

  /** Returns the class path as the program finds it in the image. */
  static String classPath(ClassPath classPath) {
    return String.join(
        ":", names(classPath.entries()).keySet().stream().map(DIRECTORY::concat).toList());
  }

  /**
   * Gives each entry its own name, since jars of different folders may have the same. Beside {@link
   * ChosenImage#JARS} no name ends in .jar, or the wildcard would take the entry out of its order.
   */
  private static Map<String, Path> names(List<Path> entries) {
    Map<String, Path> names = new LinkedHashMap<>();
    String ending = entries.stream().anyMatch(JavaImage::isWildcard) ? ".added" : "";
    for (Path entry : entries) {
      String name = entry.getFileName() + (isWildcard(entry) ? "" : ending);
      names.put(names.containsKey(name) ? names.size() + "-" + name : name, entry);
    }
    return names;
  }

  private static boolean isWildcard(Path entry) {
    return entry.endsWith("*");
  }

  private static List<Path> filesBelow(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list the classes in " + directory, e);
    }
  }
}
