package dev.ordeal.simulator;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Manifest;

/**
 * A container's Java program, as the JVM simulator starts it.
 *
 * @param defaults the system properties that its own JVM would set
 * @param properties those given with {@code -D}
 * @param security the security properties of its image
 */
public record HostedProgram(
    List<Entry> classPath,
    String mainClass,
    List<String> arguments,
    List<String> options,
    List<String> assertions,
    Map<String, String> defaults,
    Map<String, String> properties,
    Map<String, String> security) {
  /** A jar or folder of the container, and a real one with the same classes that never changes. */
  public record Entry(Path seen, Path real) {}

  /** Returns the class path in the manifest of a jar. The manifest may be null. */
  public static List<Path> othersIn(Manifest manifest, Path jar) {
    return ClassFiles.othersIn(manifest, jar);
  }
}
