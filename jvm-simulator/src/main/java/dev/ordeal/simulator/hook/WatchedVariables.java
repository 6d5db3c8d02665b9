package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The environment variables of a test, which note a look at one that only a plain run has. */
final class WatchedVariables extends AbstractMap<String, String> {
  /** Testcontainers must not find the real engine, so nothing is amiss when it looks. */
  private static final List<String> TOOLS =
      List.of("org.testcontainers.", "com.github.dockerjava.", "org.junit.");

  private final SimulatedProcess process;
  private final ThreadLoop loop;
  private final String reader;

  private WatchedVariables(SimulatedProcess process, String reader) {
    this.process = process;
    this.loop = Running.loop();
    this.reader = reader;
  }

  /** Returns the variables of a process for the code that calls a hook. */
  static Map<String, String> of(SimulatedProcess process) {
    if (process.withheldVariables().isEmpty()) {
      return process.environment();
    }
    String reader =
        Stream.of(new Throwable().getStackTrace())
            .filter(frame -> frame.getModuleName() == null)
            .map(StackTraceElement::getClassName)
            .filter(name -> !name.startsWith("dev.ordeal.simulator."))
            .findFirst()
            .orElse("the test");
    return TOOLS.stream().anyMatch(reader::startsWith)
        ? process.environment()
        : new WatchedVariables(process, reader);
  }

  @Override
  public String get(Object name) {
    String value = process.environment().get(name);
    if (value == null && process.withheldVariables().contains(name)) {
      loop.note(
          reader
              + " read the environment variable "
              + name
              + ", which is set on this machine but not in the simulation: use a system property");
    }
    return value;
  }

  @Override
  public boolean containsKey(Object name) {
    return get(name) != null;
  }

  @Override
  public Set<Entry<String, String>> entrySet() {
    loop.note(
        reader
            + " listed the environment variables, but those of this machine are not set in the simulation");
    return process.environment().entrySet();
  }
}
