package dev.ordeal.harness.environment.jvm;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * A command that starts a Java program, taken apart. Options that only tune the JVM have no meaning
 * in a simulation and are left out.
 *
 * @param classPath jars and folders
 * @param mainClass the class whose {@code main} is called
 * @param properties the properties given with {@code -D}
 * @param assertions the options that turn {@code assert} on and off
 * @param arguments what follows the main class
 */
record JavaCommand(
    List<Path> classPath,
    String mainClass,
    Map<String, String> properties,
    List<String> assertions,
    List<String> arguments) {

  private static final List<String> CLASS_PATH_OPTIONS =
      List.of("-cp", "-classpath", "--class-path");

  /** These let a program use parts of the JDK; the simulator's JVM opens the usual ones itself. */
  private static final List<String> MODULE_OPTIONS =
      List.of("--add-opens", "--add-exports", "--add-modules", "--add-reads");

  private static final List<String> ASSERTION_OPTIONS =
      List.of("-ea", "-da", "-enableassertions", "-disableassertions");

  private static final List<String> TUNING =
      List.of("-X", "-esa", "-dsa", "-server", "-client", "--enable-native-access");

  /** Copies the collections. */
  JavaCommand {
    classPath = List.copyOf(classPath);
    properties = Map.copyOf(properties);
    assertions = List.copyOf(assertions);
    arguments = List.copyOf(arguments);
  }

  /**
   * Takes a command apart.
   *
   * @throws IllegalArgumentException with one line, if it starts no Java program or has an option
   *     that cannot be simulated
   */
  static JavaCommand parse(List<String> command) {
    Path program = Path.of(command.get(0)).getFileName();
    if (!program.toString().equals("java") && !program.toString().equals("java.exe")) {
      throw new IllegalArgumentException(
          "its nodes are started by "
              + program
              + ", but only Java programs can be simulated: use --on local or --on docker");
    }
    Deque<String> rest = new ArrayDeque<>(command.subList(1, command.size()));
    List<Path> classPath = new ArrayList<>();
    Map<String, String> properties = new LinkedHashMap<>();
    List<String> assertions = new ArrayList<>();
    while (!rest.isEmpty()) {
      String option = rest.remove();
      String name = option.startsWith("--") ? option.split("=", 2)[0] : option;
      if (CLASS_PATH_OPTIONS.contains(name)) {
        classPath = entries(value(option, rest));
      } else if (option.startsWith("-D")) {
        String[] property = option.substring(2).split("=", 2);
        properties.put(property[0], property.length == 1 ? "" : property[1]);
      } else if (ASSERTION_OPTIONS.contains(option.split(":", 2)[0])) {
        assertions.add(option);
      } else if (MODULE_OPTIONS.contains(name)) {
        value(option, rest);
      } else if (option.equals("-jar")) {
        Path jar = Path.of(rest.remove());
        return new JavaCommand(
            List.of(jar), mainClass(jar), properties, assertions, List.copyOf(rest));
      } else if (!option.startsWith("-") && !option.startsWith("@")) {
        return new JavaCommand(classPath, option, properties, assertions, List.copyOf(rest));
      } else if (TUNING.stream().noneMatch(option::startsWith)) {
        throw new IllegalArgumentException(
            "its nodes are started by java with " + option + ", which cannot be simulated");
      }
    }
    throw new IllegalArgumentException("its command names no main class: " + command);
  }

  private static String value(String option, Deque<String> rest) {
    int equals = option.indexOf('=');
    return equals >= 0 ? option.substring(equals + 1) : rest.remove();
  }

  private static List<Path> entries(String classPath) {
    List<Path> entries = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (entry.endsWith("*")) {
        entries.addAll(jars(Path.of(entry.substring(0, entry.length() - 1))));
      } else if (!entry.isEmpty()) {
        entries.add(Path.of(entry));
      }
    }
    return entries;
  }

  private static List<Path> jars(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "its class path has a folder that cannot be read: " + e, e);
    }
  }

  private static String mainClass(Path jar) {
    try (JarFile file = new JarFile(jar.toFile())) {
      String name =
          file.getManifest() == null
              ? null
              : file.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
      if (name == null) {
        throw new IllegalArgumentException(jar + " names no main class in its manifest");
      }
      return name;
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + jar + ": " + e.getMessage(), e);
    }
  }
}
