package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.targetapi.installed.SharedFiles;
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
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * A command that starts a Java program, taken apart.
 *
 * @param classPath jars and folders
 * @param mainClass the class whose {@code main} is called
 * @param options the options of the JVM, each as one word and with absolute paths
 * @param arguments what follows the main class
 */
record JavaCommand(
    List<Path> classPath, String mainClass, List<String> options, List<String> arguments) {
  private static final List<String> CLASS_PATH_OPTIONS =
      List.of("-cp", "-classpath", "--class-path");

  /** Options whose value may be the next word. */
  private static final List<String> WITH_VALUE =
      List.of(
          "--add-opens", "--add-exports", "--add-modules", "--add-reads", "--enable-native-access");

  private static final List<String> ASSERTION_OPTIONS =
      List.of("-ea", "-da", "-enableassertions", "-disableassertions");

  /** These decide which classes the program has, so it cannot run without them. */
  private static final List<String> REFUSED =
      List.of(
          "-p",
          "--module-path",
          "-m",
          "--module",
          "--patch-module",
          "--upgrade-module-path",
          "--source");

  private static final String AGENT = "-javaagent:";

  /** Copies the collections. */
  JavaCommand {
    classPath = List.copyOf(classPath);
    options = List.copyOf(options);
    arguments = List.copyOf(arguments);
  }

  /**
   * Takes a node's command apart; its files need not be written yet.
   *
   * @param home the node's folder, where relative paths begin
   * @throws IllegalArgumentException with one line, if it has an option that cannot be simulated
   */
  static JavaCommand parse(Launch launch, Path home) {
    return parse(launch, home, text -> sharedEntries(text, home));
  }

  private static List<Path> sharedEntries(String classPath, Path home) {
    List<Path> entries = entries(classPath, home);
    SharedFiles.willRead(entries);
    return entries;
  }

  /** The same with another reader for the text of a class path. */
  static JavaCommand parse(Launch launch, Path home, Function<String, List<Path>> entries) {
    Deque<String> rest = words(launch);
    List<Path> classPath = entries.apply(launch.environment().getOrDefault("CLASSPATH", "."));
    List<String> options = new ArrayList<>();
    while (!rest.isEmpty()) {
      String option = rest.remove();
      String name = option.startsWith("--") ? option.split("=", 2)[0] : option;
      if (option.startsWith("@")) {
        List<String> more =
            ArgumentFile.words(read(home.resolve(option.substring(1)), launch, home));
        if (more.contains(option)) {
          throw new IllegalArgumentException("the argument file " + option + " names itself");
        }
        rest = new ArrayDeque<>(Stream.concat(more.stream(), rest.stream()).toList());
      } else if (CLASS_PATH_OPTIONS.contains(name)) {
        classPath = entries.apply(value(option, rest));
      } else if (WITH_VALUE.contains(name)) {
        options.add(name + "=" + value(option, rest));
      } else if (option.startsWith(AGENT)) {
        String agent = option.substring(AGENT.length());
        options.add(agent.startsWith("/") ? option : AGENT + home + "/" + agent);
      } else if (option.equals("-jar")) {
        return ofJar(home.resolve(value(option, rest)), options, List.copyOf(rest));
      } else if (REFUSED.contains(name)) {
        throw new IllegalArgumentException(
            "its nodes are started by java with "
                + option
                + ", which cannot be simulated: use -cp or -jar");
      } else if (option.startsWith("-")) {
        options.add(option);
      } else {
        return new JavaCommand(classPath, option, options, List.copyOf(rest));
      }
    }
    throw new IllegalArgumentException("its command names no main class: " + launch.command());
  }

  static boolean isJava(Launch launch) {
    return List.of("java", "java.exe")
        .contains(String.valueOf(Path.of(launch.command().get(0)).getFileName()));
  }

  /** Returns what follows {@code java}, behind the options from the environment. */
  static Deque<String> words(Launch launch) {

    Deque<String> words = new ArrayDeque<>();
    for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
      words.addAll(ArgumentFile.words(launch.environment().getOrDefault(variable, "")));
    }
    words.addAll(launch.command().subList(1, launch.command().size()));
    return words;
  }

  /** Returns the properties given with {@code -D}. */
  Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    for (String option : options) {
      if (option.startsWith("-D")) {
        String[] property = option.substring(2).split("=", 2);
        properties.put(property[0], property.length == 1 ? "" : property[1]);
      }
    }
    return properties;
  }

  /** Returns the options that turn {@code assert} on and off. */
  List<String> assertions() {
    return options.stream()
        .filter(option -> ASSERTION_OPTIONS.contains(option.split(":", 2)[0]))
        .toList();
  }

  private static String value(String option, Deque<String> rest) {
    int equals = option.indexOf('=');
    if (equals < 0 && rest.isEmpty()) {
      throw new IllegalArgumentException(
          "its command ends with " + option + ", which needs a value");
    }
    return equals >= 0 ? option.substring(equals + 1) : rest.remove();
  }

  private static String read(Path file, Launch launch, Path home) {
    String name = home.relativize(file.normalize()).toString();
    Map<String, String> own = new LinkedHashMap<>();
    launch.files().forEach((key, text) -> own.put(WorkDirectory.CONFIG + "/" + key, text));
    launch.dataFiles().forEach((key, text) -> own.put(WorkDirectory.DATA + "/" + key, text));
    try {
      return own.containsKey(name) ? own.get(name) : Files.readString(file);
    } catch (IOException e) {
      throw new IllegalArgumentException("its argument file cannot be read: " + e, e);
    }
  }

  static List<Path> entries(String classPath, Path home) {
    List<Path> entries = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (entry.endsWith("*")) {
        entries.addAll(jars(home.resolve(entry.substring(0, entry.length() - 1))));
      } else if (!entry.isEmpty()) {
        entries.add(home.resolve(entry));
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

  private static JavaCommand ofJar(Path jar, List<String> given, List<String> arguments) {
    Attributes manifest;
    try (JarFile file = new JarFile(jar.toFile())) {
      manifest =
          file.getManifest() == null ? new Attributes() : file.getManifest().getMainAttributes();
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + jar + ": " + e.getMessage(), e);
    }
    String main = manifest.getValue(Attributes.Name.MAIN_CLASS);
    if (main == null) {
      throw new IllegalArgumentException(jar + " names no main class in its manifest");
    }
    List<String> options = new ArrayList<>(given);
    for (String kind : List.of("opens", "exports")) {
      String packages = manifest.getValue("Add-" + kind);
      for (String each : ArgumentFile.words(packages == null ? "" : packages)) {
        options.add("--add-" + kind + "=" + each + "=ALL-UNNAMED");
      }
    }
    return new JavaCommand(List.of(jar), main.strip(), options, arguments);
  }
}
