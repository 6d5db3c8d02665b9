package dev.ordeal.simulator;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts JVMs that can simulate Java programs. They need JDK 25, whatever runs this class.
 *
 * @param java the {@code java} command of that JDK
 */
public record SimulatorJvm(Path java) {
  /** The system property that names the folder of the JDK. */
  public static final String PROPERTY = "ordeal.jdk25";

  /** The environment variable that names it, if the property is not set. */
  public static final String VARIABLE = "ORDEAL_JDK25";

  /** The system property with jars that come before this JVM's class path there. */
  public static final String LIBRARIES = "ordeal.libraries";

  private static final int VERSION = 25;

  /** Begins the variables that name JDKs on the machines of GitHub Actions. */
  private static final String OF_GITHUB = "JAVA_HOME_" + VERSION;

  private static final Pattern RELEASE = Pattern.compile("JAVA_VERSION=\"(\\d+)");

  /**
   * Options that make runs repeatable: identity hash codes must not depend on what ran before. The
   * others make short runs faster.
   */
  private static final List<String> OPTIONS =
      List.of(
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=2",
          "-XX:ActiveProcessorCount=2",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          // Otherwise the classes of the first trial cause several full collections.
          "-XX:MetaspaceSize=160m",
          "-Djdk.trackAllThreads=false",
          // The garbage collector would call programs at any time, from a thread outside.
          "--finalization=disabled",
          // Caches of the JVM would show a host the connections and addresses of another one.
          "-Dhttp.keepAlive=false",
          "-Dsun.net.inetaddr.ttl=0",
          "-Dsun.net.inetaddr.negative.ttl=0",
          // Libraries from before the module system read private fields of collections.
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /**
   * Options for a JVM that simulates for a long time. The optimizing compiler would otherwise drop
   * the stack traces of frequent exceptions, and so change what programs log.
   */
  public static final List<String> OPTIMIZING =
      List.of("-XX:TieredStopAtLevel=4", "-XX:-OmitStackTraceInFastThrow");

  /**
   * Finds JDK 25: where the property or the variable says, beside the JDK that runs this, or where
   * GitHub Actions has it.
   *
   * @throws IllegalStateException if there is none, or this is not Linux; the message says what to
   *     do
   */
  public static SimulatorJvm find() {
    String system = System.getProperty("os.name");
    if (!system.equals("Linux")) {
      throw new IllegalStateException(
          "simulating Java programs needs Linux, not "
              + system
              + ": run Ordeal in a Linux container or virtual machine");
    }
    String named = System.getProperty(PROPERTY, System.getenv(VARIABLE));
    if (named != null) {
      Path home = Path.of(named);
      if (!isRightVersion(home)) {
        throw new IllegalStateException(
            VARIABLE + " names " + home + ", which is not the folder of a JDK " + VERSION);
      }
      return new SimulatorJvm(home.resolve("bin/java"));
    }
    return candidates().stream()
        .filter(SimulatorJvm::isRightVersion)
        .findFirst()
        .map(home -> new SimulatorJvm(home.resolve("bin/java")))
        .orElseThrow(() ->
            new IllegalStateException(
                "simulating Java programs needs JDK "
                    + VERSION
                    + ": install it beside "
                    + System.getProperty("java.home")
                    + ", or name its folder in the variable "
                    + VARIABLE));
  }

  private static Set<Path> candidates() {
    Set<Path> homes = new LinkedHashSet<>();
    Path own = Path.of(System.getProperty("java.home"));
    homes.add(own);
    Path real = own;
    try {
      real = own.toRealPath();
    } catch (IOException e) {
      // Look beside the path as it was given.
    }
    for (Path home : List.of(own, real)) {
      if (home.getParent() != null) {
        try (Stream<Path> beside = Files.list(home.getParent())) {
          beside.sorted().forEach(homes::add);
        } catch (IOException e) {
          // A folder that cannot be read has no JDK for us.
        }
      }
    }
    System.getenv().entrySet().stream()
        .filter(variable -> variable.getKey().startsWith(OF_GITHUB))
        .forEach(variable -> homes.add(Path.of(variable.getValue())));
    return homes;
  }

  private static boolean isRightVersion(Path home) {
    try {
      Matcher matcher = RELEASE.matcher(Files.readString(home.resolve("release")));
      return matcher.find()
          && Integer.parseInt(matcher.group(1)) == VERSION
          && Files.isExecutable(home.resolve("bin/java"));
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the options of this JVM that turn {@code assert} off in a package or class. */
  public static List<String> disabledAssertions() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-da:") || option.startsWith("-disableassertions:"))
        .toList();
  }

  /** Returns the options of this JVM that matter there too: heap, asserts and properties. */
  public static List<String> inheritedOptions() {
    List<String> options = new ArrayList<>(disabledAssertions());
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (option.startsWith("-Xm") || option.startsWith("-D")) {
        options.add(option);
      }
    }
    // Test runners set properties that are not on their command line.
    for (String name : new TreeSet<>(System.getProperties().stringPropertyNames())) {
      if (name.startsWith("ordeal.")) {
        options.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    return options;
  }

  /**
   * Starts a program in such a JVM, with the class path of the running one.
   *
   * @param options more options of the JVM
   * @param streams decides where its standard input and output lead
   * @throws IOException if the JVM cannot be started
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for the jar to be deleted.
  public Process start(
      List<String> options,
      Class<?> main,
      List<String> arguments,
      UnaryOperator<ProcessBuilder> streams)
      throws IOException {
    Path agent = Files.createTempFile("ordeal-agent-", ".jar");
    AgentJar.write(agent);
    Process process =
        streams.apply(new ProcessBuilder(command(agent, options, main, arguments))).start();
    // The agent deletes its jar itself, unless the JVM does not start.
    process.onExit().thenRun(() -> agent.toFile().delete());
    return process;
  }

  /** Returns the command that {@link #start} runs. The JVM deletes the agent's jar. */
  public List<String> command(
      Path agent, List<String> options, Class<?> main, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(java.toString()));
    command.addAll(OPTIONS);
    command.add("-javaagent:" + agent + "=" + agent);
    command.addAll(options);
    command.addAll(List.of("-cp", classPath(), main.getName()));
    command.addAll(arguments);
    return command;
  }

  /** Returns the class path of such a JVM. */
  public static String classPath() {
    return Stream.of(LIBRARIES, "java.class.path")
        .map(System::getProperty)
        .filter(Objects::nonNull)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
