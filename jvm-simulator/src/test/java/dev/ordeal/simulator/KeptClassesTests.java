package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.programs.OldStatics;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/** A program cannot tell kept classes from new ones. */
class KeptClassesTests {
  private static final int STARTS = 4;
  private static final String NEXT = "----";

  /**
   * Runs in the simulator's JVM. Prints the logs and traces of four simulations, each with
   * restarts: two with kept classes and two with new ones. Last comes how many classes each loaded.
   */
  static final class Restarts {
    private static final long SECOND = 1_000_000_000;
    private static final short JAVA_1_4 = 48;

    private Restarts() {}

    public static void main(String[] arguments) throws IOException {
      List<Path> classPath = new ArrayList<>(List.of(withOldInterface()));
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .forEach(entry -> classPath.add(Path.of(entry)));
      Keeping.Simulating<List<String>, IOException> run = () -> simulate(classPath, arguments);
      List<Long> loaded = new ArrayList<>();
      for (boolean keeps : List.of(true, false, true, false)) {
        long before = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        (keeps ? Keeping.run(run, System.out::println) : run.run()).forEach(System.out::println);
        loaded.add(ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount() - before);
        System.out.println(NEXT);
      }
      loaded.forEach(System.out::println);
    }

    private static Path withOldInterface() throws IOException {
      Path folder = Files.createTempDirectory("old");
      String name = OldStatics.class.getName().replace('.', '/') + ".class";
      try (InputStream in = ClassLoader.getSystemResourceAsStream(name)) {
        Files.createDirectories(folder.resolve(name).getParent());
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(in).accept(writer, ClassReader.SKIP_FRAMES);
        byte[] file = ByteBuffer.wrap(writer.toByteArray()).putShort(6, JAVA_1_4).array();
        Files.write(folder.resolve(name), file);
      }
      return folder;
    }

    private static List<String> simulate(List<Path> classPath, String[] arguments)
        throws IOException {
      Path directory = Files.createTempDirectory("simulated");
      String main = "dev.ordeal.simulator.programs." + arguments[0];
      Path log = directory.resolve("log");
      List<String> rest = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
      rest.add(directory.resolve("n1").toString());
      try (Simulation simulation = Simulation.begin(1)) {
        Host host = simulation.addHost("n1", directory.resolve("n1"));
        for (int i = 0; i < STARTS; i++) {
          host.start(new Program(classPath, main, rest, Map.of(), Map.of(), log), code -> {});
          simulation.run(simulation.now() + SECOND);
          host.kill();
        }
        List<String> lines = new ArrayList<>(Files.readAllLines(log));
        lines.add("trace " + simulation.trace().hash() + " " + simulation.problems());
        return lines;
      }
    }
  }

  private static List<List<String>> run(String... program) throws Exception {
    List<List<String>> parts = new ArrayList<>(List.of(new ArrayList<>()));
    for (String line : SimulatorTester.run(Restarts.class, List.of(), program)) {
      if (line.equals(NEXT)) {
        parts.add(new ArrayList<>());
      } else {
        parts.get(parts.size() - 1).add(line);
      }
    }
    return parts;
  }

  @Test
  @Tag("java")
  void each_process_initialises_kept_classes_as_the_jvm_does_new_ones() throws Exception {
    List<List<String>> parts = run("Statics");

    assertThat(parts.get(0)).isEqualTo(parts.get(1));
    assertThat(parts.get(2)).isEqualTo(parts.get(1));
    for (String end :
        List.of("start 1", "red [true, true, true, true, true]", "bean true", "old 1", "holds")) {
      assertThat(parts.get(2)).filteredOn(line -> line.endsWith(" " + end)).hasSize(STARTS);
    }
    List<Integer> loaded = parts.get(4).stream().map(Integer::valueOf).toList();
    assertThat(loaded.get(2)).isLessThan(loaded.get(3) / 2);
  }

  @Test
  @Tag("java")
  void events_of_the_flight_recorder_are_initialised_in_each_process() throws Exception {
    List<List<String>> parts = run("RecorderEvents");

    assertThat(parts.get(0)).isEqualTo(parts.get(1)).isEqualTo(parts.get(2));
    assertThat(parts.get(2))
        .filteredOn(line -> line.endsWith(" 1 false Typed Named"))
        .hasSize(STARTS);
  }

  @Test
  @Tag("java")
  void a_native_library_without_state_is_kept_with_the_classes() throws Exception {
    List<List<String>> parts = run("Library", "stateless");

    assertThat(parts.get(0)).isEqualTo(parts.get(1));
    assertThat(parts.get(2)).isEqualTo(parts.get(1));
    assertThat(parts.get(2)).filteredOn(line -> line.endsWith(" found true")).hasSize(STARTS);
  }

  @Test
  @Tag("java")
  void a_program_with_a_native_library_that_takes_locks_gets_new_classes() throws Exception {
    List<List<String>> parts = run("Library");

    assertThat(parts.get(0).get(0)).isEqualTo("the program loads the native library shared.so");
    assertThat(parts.get(2)).isEqualTo(parts.get(1));
    assertThat(parts.get(2)).filteredOn(line -> line.endsWith(" found true")).hasSize(STARTS);
  }

  @Test
  @Tag("java")
  void a_class_that_is_generated_differently_each_time_leaves_the_others_kept() throws Exception {
    List<List<String>> parts = run("Generates", "varying");

    assertThat(parts.get(0)).isEqualTo(parts.get(1)).isEqualTo(parts.get(2));
    assertThat(parts.get(2))
        .filteredOn(line -> line.matches(".* count\\d1"))
        .map(line -> line.replaceFirst(".* ", ""))
        .doesNotHaveDuplicates()
        .hasSize(STARTS);
  }

  @Test
  @Tag("java")
  void a_program_that_links_to_a_class_that_varies_gets_new_ones() throws Exception {
    List<List<String>> parts = run("Generates", "linked");

    assertThat(parts.get(0).get(0)).endsWith("Generates$Elsewhere differently each time");
    assertThat(parts.get(0)).endsWith(parts.get(1).toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"loader", "beside"})
  @Tag("java")
  void generated_classes_are_new_to_each_process_while_the_others_are_kept(String way)
      throws Exception {
    List<List<String>> parts = run("Generates", way);

    assertThat(parts.get(0)).isEqualTo(parts.get(1)).isEqualTo(parts.get(2));
    for (String end : List.of("parent", "generated", "named", "count 1")) {
      assertThat(parts.get(2)).filteredOn(line -> line.endsWith(" " + end)).hasSize(STARTS);
    }
  }

  @Test
  @Tag("java")
  void a_program_that_defines_hidden_classes_gets_new_ones_and_that_is_said_once()
      throws Exception {
    List<List<String>> parts = run("Generates", "hidden");

    List<String> first = parts.get(0);
    assertThat(first.get(0)).startsWith("the program defines classes while it runs");
    assertThat(first.subList(1, first.size())).isEqualTo(parts.get(1)).isEqualTo(parts.get(2));
    assertThat(first).filteredOn(line -> line.endsWith(" count 1")).hasSize(STARTS);
  }
}
