package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Memory after a simulation, since a JVM runs many. */
class LeakTests {
  private static final long SECOND = 1_000_000_000;

  /** Runs in the simulator's JVM, and prints how many of its simulations are still in memory. */
  static final class Repeated {
    private static final int TIMES = 5;

    private Repeated() {}

    public static void main(String[] arguments) {
      List<WeakReference<Host>> hosts = Stream.generate(Repeated::simulate).limit(TIMES).toList();
      System.gc();
      System.out.println(hosts.stream().filter(host -> host.get() != null).count());
    }

    /** Ends a server while it waits for a connection. */
    private static WeakReference<Host> simulate() {
      try (Simulation simulation = Simulation.begin(1)) {
        Host host = start(simulation, "Echo");
        simulation.run(SECOND);
        return new WeakReference<>(host);
      }
    }
  }

  /** Runs in the simulator's JVM, and prints how many classes go when a program is killed. */
  static final class Killed {
    private Killed() {}

    public static void main(String[] arguments) {
      try (Simulation simulation = Simulation.begin(1)) {
        Host host = start(simulation, "Background");
        simulation.run(SECOND);
        System.gc();
        long before = ManagementFactory.getClassLoadingMXBean().getUnloadedClassCount();
        host.kill();
        System.gc();
        System.out.println(
            ManagementFactory.getClassLoadingMXBean().getUnloadedClassCount() - before);
      }
    }
  }

  private static Host start(Simulation simulation, String program) {
    try {
      Path directory = Files.createTempDirectory("simulated");
      Host host = simulation.addHost("n1", directory.resolve("n1"));
      List<Path> classPath =
          Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
              .map(Path::of)
              .toList();
      String main = "dev.ordeal.simulator.programs." + program;
      List<String> arguments = List.of("nio", directory.resolve("n1").toString());
      Path log = directory.resolve("log");
      host.start(new Program(classPath, main, arguments, Map.of(), Map.of(), log), code -> {});
      return host;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag("java")
  void a_simulation_leaves_nothing_in_memory() throws Exception {
    // The JVM may still know the last one.
    assertThat(Integer.parseInt(SimulatorTester.run(Repeated.class, List.of()).get(0)))
        .isLessThan(2);
  }

  @Test
  @Tag("java")
  void a_killed_program_leaves_its_classes_while_the_simulation_goes_on() throws Exception {
    String unloaded = SimulatorTester.run(Killed.class, List.of()).get(0);

    assertThat(Integer.parseInt(unloaded)).isPositive();
  }
}
