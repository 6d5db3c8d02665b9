package dev.ordeal.simulator.process;

import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of {@code java} for one process, each as one word. */
public final class JvmOptions {
  private static final Pattern ACCESS =
      Pattern.compile("--add-(opens|exports)=([^/=]+)/([^/=]+)=(.+)");
  private static final Pattern AGENT = Pattern.compile("-javaagent:([^=]+)(?:=(.*))?");
  private static final Pattern HEAP =
      Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,12})(?i)([kmgt]?)");
  private static final Pattern PROCESSORS = Pattern.compile("-XX:ActiveProcessorCount=(\\d{1,4})");

  /** Options that are handled elsewhere, or that match how the simulator's JVM runs anyway. */
  private static final Pattern IN_EFFECT =
      Pattern.compile(
          "-D.*|-(ea|da|enableassertions|disableassertions)(:.*)?|-dsa|-server|-Xshare:auto"
              + "|-XX:(\\+UseSerialGC|TieredStopAtLevel=1|-UsePerfData)"
              + "|--enable-native-access=.*|--sun-misc-unsafe-memory-access=allow");

  /**
   * A package of the JDK that the program may use.
   *
   * @param deep whether its private parts are open to reflection too
   */
  private record Access(String module, String packageName, boolean deep) {}

  /** Looked up on first use. */
  private static final class Modules {
    private static final MethodHandle OPEN =
        JdkInternals.method(Module.class, "implAddOpens", String.class, Module.class);
    private static final MethodHandle EXPORT =
        JdkInternals.method(Module.class, "implAddExports", String.class, Module.class);
  }

  /**
   * A Java agent.
   *
   * @param arguments null if there are none, as {@code premain} gets them
   */
  public record Agent(Path jar, String arguments) {}

  private final List<String> all;
  private final List<Access> accesses = new ArrayList<>();
  private final List<Agent> agents = new ArrayList<>();
  private final List<String> idle = new ArrayList<>();
  private OptionalLong heap = OptionalLong.empty();
  private OptionalInt processors = OptionalInt.empty();

  /**
   * Reads options such as {@code -Xmx64m} and {@code --add-opens=java.base/java.io=ALL-UNNAMED}.
   */
  public JvmOptions(List<String> options) {
    all = List.copyOf(options);
    options.forEach(this::read);
  }

  private void read(String option) {
    Matcher access = ACCESS.matcher(option);
    Matcher agent = AGENT.matcher(option);
    Matcher size = HEAP.matcher(option);
    Matcher count = PROCESSORS.matcher(option);
    if (access.matches() && access.group(4).contains("ALL-UNNAMED")) {
      accesses.add(new Access(access.group(2), access.group(3), access.group(1).equals("opens")));
    } else if (agent.matches()) {
      agents.add(new Agent(Path.of(agent.group(1)), agent.group(2)));
    } else if (size.matches()) {
      int unit = " kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT));
      heap = OptionalLong.of(Long.parseLong(size.group(1)) << (10 * unit));
    } else if (count.matches() && Integer.parseInt(count.group(1)) > 0) {
      processors = OptionalInt.of(Integer.parseInt(count.group(1)));
    } else if (!IN_EFFECT.matcher(option).matches()) {
      idle.add(option);
    }
  }

  /** Returns the options as they were given. */
  public List<String> all() {
    return all;
  }

  /** Gives the classes of a loader what {@code --add-opens} and {@code --add-exports} allow. */
  public void grant(ClassLoader loader) {
    for (Access access : accesses) {
      Module module = ModuleLayer.boot().findModule(access.module()).orElse(null);
      // A real JVM only warns about unknown modules and packages.
      if (module != null && module.getPackages().contains(access.packageName())) {
        MethodHandle add = access.deep() ? Modules.OPEN : Modules.EXPORT;
        JdkInternals.call(add, module, access.packageName(), loader.getUnnamedModule());
      }
    }
  }

  /** Returns the agents, in their order. */
  public List<Agent> agents() {
    return List.copyOf(agents);
  }

  /** Returns the size of the heap in bytes. The program sees this size, but may use more. */
  public OptionalLong heap() {
    return heap;
  }

  /** Returns the number of processors that the program sees. */
  public OptionalInt processors() {
    return processors;
  }

  /** Returns the options that have no effect in a simulation. */
  public List<String> idle() {
    return List.copyOf(idle);
  }
}
