package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.harness.target.Launch;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.linux.AccountFile;
import dev.ordeal.simulator.linux.JavaFiles;
import dev.ordeal.simulator.linux.JavaProcess;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A start of {@code java} in a container. Its paths are the container's, so methods that read files
 * work only within {@link JavaProcess#inside}.
 *
 * @param home the folder of the image's JDK
 * @param folder the working folder
 */
record JavaStart(JavaProcess process, Path home, Path folder, Optional<String> version) {
  private static final int SIMULATED_JDK = 25;
  private static final int FIRST_JDK_WITH_UTF_8 = 18;
  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,3}\\b[^\"]*)");
  private static final Pattern LOCALE = Pattern.compile("([a-z]{2,3})_([A-Z]{2}).*");
  private static final Pattern QUERY =
      Pattern.compile("--?(version|full-?version|help|list-modules)|-Xshare:dump");
  private static final Pattern AGENT =
      Pattern.compile(
          "-(javaagent|agentlib|agentpath|Xrun).*|-Dcom.sun.management.(jmxremote.port|config.file)=.*");
  private static final Pattern UNFIT =
      Pattern.compile(
          "--(enable-preview|limit-modules|add-modules=.*incubator).*|-Xbootclasspath.*|-XX:(Flags|VMOptionsFile)=.*"
              + "|-D(java.(security.(manager(?!=(dis)?allow)|properties)|system.class.loader|util.concurrent.ForkJoinPool.common.threadFactory|(ext|endorsed).dirs=.)|jdk.net.hosts.file).*");

  static JavaStart of(JavaProcess process) throws IOException {
    Path home = Path.of("/proc/self/exe").toRealPath().resolve("../..").normalize();
    // Java 8 has its runtime in a folder of the JDK.
    Optional<String> version =
        Stream.of("release", "../release")
            .flatMap(name -> text(home.resolve(name)).stream())
            .flatMap(text -> VERSION.matcher(text).results())
            .map(found -> found.group(1))
            .findFirst();
    return new JavaStart(process, home, Files.readSymbolicLink(Path.of("/proc/self/cwd")), version);
  }

  private static Optional<String> text(Path file) {
    try {
      return Optional.of(Files.readString(file).strip());
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  String jdk() {
    return version.map("JDK "::concat).orElse("JVM");
  }

  boolean isAtLeast(int release) {
    return version.filter(text -> Integer.parseInt(text.split("\\D", 2)[0]) >= release).isPresent();
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(process.environment().get(name)).filter(value -> !value.isEmpty());
  }

  private Launch launch() {
    return new Launch(process.arguments(), process.environment(), Map.of(), List.of());
  }

  private List<String> lastOptions() {
    return ArgumentFile.words(variable("_JAVA_OPTIONS").orElse(""));
  }

  /** Returns its words, with those from the environment. */
  List<String> words() {
    return Stream.concat(JavaCommand.words(launch()).stream(), lastOptions().stream()).toList();
  }

  /** Returns whether it runs no program, like {@code java -version}. */
  boolean isQuery() {
    return words().stream().anyMatch(QUERY.asMatchPredicate());
  }

  /** Takes its command apart; empty if that has no class path and main class. */
  Optional<JavaCommand> command() {
    try {
      JavaCommand given = JavaCommand.parse(launch(), folder, this::entries);
      return Optional.of(
              new JavaCommand(
                  given.classPath(),
                  given.mainClass(),
                  Stream.concat(given.options().stream(), lastOptions().stream()).toList(),
                  given.arguments()))
          .filter(command -> !command.mainClass().endsWith(".java"));
    } catch (IllegalArgumentException leftToItsJvm) {
      return Optional.empty();
    }
  }

  /** Start scripts leave empty entries, which mean the working folder, and name missing folders. */
  private List<Path> entries(String classPath) {
    return Stream.of(classPath.split(":", -1))
        .filter(entry ->
            !entry.endsWith("*")
                || Files.isDirectory(folder.resolve(entry.substring(0, entry.length() - 1))))
        .flatMap(entry -> JavaCommand.entries(entry.isEmpty() ? "." : entry, folder).stream())
        .toList();
  }

  /** Says why its command or its JDK rules the JVM simulator out. */
  Optional<String> obstacle(JavaCommand command) {
    return option(command, AGENT)
        .map("it has the agent "::concat)
        .or(() -> option(command, UNFIT).map("it has the option "::concat))
        .or(() ->
            Optional.of("that is newer than JDK " + SIMULATED_JDK)
                .filter(any -> isAtLeast(SIMULATED_JDK + 1)));
  }

  private static Optional<String> option(JavaCommand command, Pattern kind) {
    return command.options().stream()
        .filter(kind.asMatchPredicate())
        .map(option -> option.split("=", 2)[0])
        .findFirst();
  }

  /** Returns the system properties that the image's JVM would set. */
  Map<String, String> defaults(JavaCommand command) {
    Map<String, String> all = new TreeMap<>();
    all.put("java.home", home.toString());
    all.put(
        "java.class.path",
        command.classPath().stream().map(Path::toString).collect(Collectors.joining(":")));
    all.put(
        "sun.java.command",
        (command.mainClass() + " " + String.join(" ", command.arguments())).strip());
    all.put("java.io.tmpdir", "/tmp");
    all.put(
        "java.library.path",
        variable("LD_LIBRARY_PATH").map(path -> path + ":").orElse("")
            + "/usr/java/packages/lib:/usr/lib/%1$s-linux-gnu/jni:/usr/lib/%1$s-linux-gnu:/usr/lib/jni:/usr/lib64:/lib64:/lib:/usr/lib"
                .formatted(Architecture.current().orElseThrow().machine()));
    all.put("user.dir", folder.toString());
    all.put("user.name", AccountFile.USERS.nameOf(process.user()).orElse("?"));
    all.put("user.home", AccountFile.USERS.homeOf(process.user()).orElse("?"));
    all.put("user.timezone", timeZone());
    String locale = variable("LC_ALL").or(() -> variable("LANG")).orElse("C");
    Matcher parts = LOCALE.matcher(locale);
    all.put("user.language", parts.matches() ? parts.group(1) : "en");
    all.put("user.country", parts.matches() ? parts.group(2) : "US");
    all.put(
        "file.encoding",
        isAtLeast(FIRST_JDK_WITH_UTF_8) || locale.matches("(?i).*utf-?8")
            ? "UTF-8"
            : "ANSI_X3.4-1968");
    return all;
  }

  /**
   * Returns what its {@code java.security} says about the cache of names. The rest is for classes
   * that all simulated programs share.
   */
  Map<String, String> security() throws IOException {
    Properties file = new Properties();
    for (String folder : List.of("lib", "conf")) {
      file.load(
          new StringReader(text(home.resolve(folder + "/security/java.security")).orElse("")));
    }
    Map<String, String> all = new TreeMap<>();
    file.stringPropertyNames().stream()
        .filter(name -> name.startsWith("networkaddress."))
        .forEach(name -> all.put(name, file.getProperty(name).strip()));
    return all;
  }

  private String timeZone() {
    return variable("TZ")
        .or(() -> text(Path.of("/etc/timezone")))
        .or(() -> process.files().find("/etc/localtime").map(JavaFiles.Found::seen))
        .map(zone -> zone.replaceFirst("^(.*/zoneinfo/|:)", ""))
        .orElse("GMT");
  }
}
