package dev.ordeal.harness.target;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Java program that runs as a node: its class path, main class, options and arguments. Immutable;
 * each method returns a changed copy.
 *
 * <pre>{@code
 * JavaProgram.of(ClassPath.maven("org.example:server:1.2"), "org.example.Server")
 *     .heap(128)
 *     .property("port", "7401")
 *     .arguments("--data", view.dataDirectory())
 *     .command(view)
 * }</pre>
 */
public final class JavaProgram {
  private final ClassPath classPath;
  private final String mainClass;
  private final List<String> options;
  private final List<String> arguments;

  private JavaProgram(
      ClassPath classPath, String mainClass, List<String> options, List<String> arguments) {
    this.classPath = classPath;
    this.mainClass = mainClass;
    this.options = List.copyOf(options);
    this.arguments = List.copyOf(arguments);
  }

  /** Returns a program without options and arguments. */
  public static JavaProgram of(ClassPath classPath, String mainClass) {
    return new JavaProgram(classPath, mainClass, List.of(), List.of());
  }

  /** Adds options of the JVM, such as {@code -ea}. */
  public JavaProgram options(String... more) {
    return new JavaProgram(classPath, mainClass, joined(options, more), arguments);
  }

  /** Adds a system property. */
  public JavaProgram property(String name, String value) {
    return options("-D" + name + "=" + value);
  }

  /**
   * Limits the heap, and saves memory and processor time in other ways, because all nodes share one
   * machine: it uses the serial collector and no optimizing compiler.
   */
  public JavaProgram heap(int megabytes) {
    return options(
        "-Xmx" + megabytes + "m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-Xshare:auto");
  }

  /** Adds arguments. */
  public JavaProgram arguments(String... more) {
    return new JavaProgram(classPath, mainClass, options, joined(arguments, more));
  }

  private static List<String> joined(List<String> first, String... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toList();
  }

  /**
   * Returns the command that starts the program: with the Java of this process on this machine, and
   * with that of the {@link JavaImage} in a container.
   *
   * @throws IllegalStateException if a part of the class path cannot be found, with one line
   */
  public List<String> command(NodeView view) {
    boolean container = view.world() == NodeView.World.CONTAINER;
    List<String> command = new ArrayList<>();
    command.add(
        container ? "java" : Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.add("-cp");
    command.add(container ? JavaImage.classPath(classPath) : local());
    command.add(mainClass);
    command.addAll(arguments);
    return command;
  }

  private String local() {
    return classPath.entries().stream()
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
