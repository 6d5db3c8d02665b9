package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.programs.Traps;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs programs that are hard to simulate, all in one JVM and one after the other. */
class ProgramTests {
  private static final List<String> CASES =
      List.of(
          "spin",
          "clock",
          "pools",
          "timers",
          "monitors",
          "random",
          "exit",
          "throw",
          "print",
          "virtual",
          "asynchronous initialiser",
          "initialiser",
          "polling initialiser",
          "process");

  private static final String END = "== ";

  private static Map<String, List<String>> outputs;

  /** Runs in the simulator's JVM: the first argument is the seed, the others are cases. */
  static final class Runner {
    private Runner() {}

    public static void main(String[] arguments) throws Exception {
      List<Path> classPath =
          Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
              .map(Path::of)
              .toList();
      for (String each : List.of(arguments).subList(1, arguments.length)) {
        Path directory = Files.createTempDirectory("simulated");
        try (Simulation simulation = Simulation.begin(Long.parseLong(arguments[0]))) {
          Host host = simulation.addHost("n1", directory.resolve("n1"));
          Path log = directory.resolve("log");
          int[] code = {-1};
          host.start(
              new Program(classPath, Traps.class.getName(), List.of(each), Map.of(), Map.of(), log),
              exit -> {
                code[0] = exit;
                simulation.stop();
              });
          simulation.run(Long.MAX_VALUE);
          Files.readAllLines(log).forEach(line -> System.out.println("log: " + line));
          System.out.println("exit " + code[0] + " at " + simulation.now() / 1_000_000 + " ms");
          System.out.println("trace " + simulation.trace().hash());
          simulation.problems().forEach(problem -> System.out.println("problem: " + problem));
        }
        System.out.println(END + each);
      }
    }
  }

  private static Map<String, List<String>> run(List<String> options, long seed, List<String> cases)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of(Long.toString(seed)));
    arguments.addAll(cases);
    Map<String, List<String>> outputs = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    for (String line :
        SimulatorTester.run(Runner.class, options, arguments.toArray(new String[0]))) {
      if (line.startsWith(END)) {
        outputs.put(line.substring(END.length()), lines);
        lines = new ArrayList<>();
      } else {
        lines.add(line);
      }
    }
    return outputs;
  }

  @BeforeAll
  static void runAll() throws Exception {
    outputs = run(List.of(), 1, CASES);
  }

  private static String output(String name) {
    return String.join("\n", outputs.get(name));
  }

  @Test
  void loops_that_wait_for_another_thread_or_the_clock_end() {
    assertThat(output("spin")).contains("another thread was let in", "exit 0");
    assertThat(output("clock")).contains("the clock went on", "exit 0");
  }

  @Test
  void pools_of_the_jdk_work_in_virtual_time() {
    assertThat(output("pools")).contains("500500 144 4", "exit 0 at 10000 ms");
  }

  @Test
  void an_hour_passes_at_once_and_all_clocks_agree() {
    assertThat(output("timers"))
        .contains("1.000000 1767225601", "3601.000000 1767229201", "exit 0 at 3601000 ms");
  }

  @Test
  void monitors_exclude_and_wake() {
    assertThat(output("monitors")).contains("5000", "exit 0");
  }

  @Test
  void exit_runs_the_hooks_and_ends_only_the_process() {
    assertThat(output("exit")).contains("hook", "exit 3");
    assertThat(output("throw")).contains("thrown on purpose", "exit 1");
  }

  @Test
  void stack_traces_are_printed_to_the_log_of_the_process() {
    assertThat(output("print")).contains("log: 0.000000 java.lang.IllegalStateException: printed");
  }

  @Test
  void a_program_may_use_virtual_threads() {
    assertThat(output("virtual")).contains("runs", "exit 0");
  }

  @Test
  void an_initialiser_may_wait_for_the_common_pool() {
    assertThat(output("asynchronous initialiser")).contains("computed", "exit 0");
  }

  @Test
  void what_cannot_be_simulated_ends_the_run_and_is_named() {
    assertThat(output("initialiser"))
        .contains(
            "problem: n1: thread main waits for another thread in a class initialiser",
            "JoiningInitialiser:");
    assertThat(output("polling initialiser"))
        .contains("problem: n1 main works without end in a class initialiser");
    assertThat(output("process")).contains("problem: n1: the program starts another one: sleep 1");
  }

  @Test
  @Tag("java")
  void the_same_seed_gives_the_same_run_under_other_options_and_in_another_order()
      throws Exception {
    List<String> cases = List.of("random", "monitors", "pools", "timers");
    List<String> options = List.of("-Xint", "-Xshare:off", "-Xmx300m");
    Map<String, List<String>> again = run(options, 1, cases);
    for (String each : cases) {
      assertThat(again.get(each)).as(each).isEqualTo(outputs.get(each));
    }
  }

  @Test
  void another_seed_draws_other_values_and_another_order() throws Exception {
    Map<String, List<String>> other = run(List.of(), 2, List.of("random", "monitors"));
    List<String> drawn = outputs.get("random").subList(0, 6);
    assertThat(other.get("random")).doesNotContainAnyElementsOf(drawn);
    assertThat(other.get("monitors")).isNotEqualTo(outputs.get("monitors"));
  }

  @Test
  @Tag("java")
  void a_thread_that_works_without_end_in_the_jdk_ends_the_jvm_and_is_named() throws Exception {
    List<String> options = List.of("-Dordeal.longest-step=1");
    String[] script = {"start n1 Endless", "wait 1000"};

    assertThat(SimulatorTester.run(255, Script.class, options, script))
        .contains("ordeal: simulated thread n1 main works without end:")
        .anyMatch(line -> line.contains("programs.Endless.main"));
  }

  @Test
  void programs_can_call_the_same_native_library() throws Exception {
    assertThat(
            Script.run(
                "start n1 Library",
                "start n2 Library",
                "wait 1000",
                "start n1 Library",
                "wait 1000"))
        .filteredOn(line -> line.contains(": "))
        .containsExactly("n1: found true", "n1: found true", "n2: found true");
  }

  @Test
  void waits_for_a_time_in_a_class_initialiser_take_virtual_time() throws Exception {
    assertThat(Script.run("start n1 Initialisers", "wait 10000"))
        .contains("n1: park 1, sleep 1, condition 1, monitor 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"locking", "waiting"})
  @Tag("java")
  void a_monitor_in_a_class_initialiser_that_blocks_the_jvm_ends_it_and_is_named(String how)
      throws Exception {
    List<String> options = List.of("-Dordeal.longest-step=2");
    String[] script = {"start n1 Traps " + how + "-initialiser", "wait 2000"};

    assertThat(SimulatorTester.run(255, Script.class, options, script))
        .contains(
            "ordeal: simulated thread n1 main waits for another thread"
                + " in a class initialiser or a native method:")
        .anyMatch(line -> line.contains("Initialiser.value"));
  }
}
