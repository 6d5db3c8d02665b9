package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Linux program shares the clock, network and faults of the simulation, and cannot leave it. */
class LinuxProgramTests {
  @TempDir static Path programs;
  private static String behaves;

  @BeforeAll
  static void compile() throws Exception {
    behaves = LinuxSources.compile("behaves.c", programs).toString();
  }

  private static String exec(String host, String what) {
    return "exec " + host + " " + behaves + " " + what;
  }

  @Test
  @Tag("linux")
  void runs_repeat_exactly_and_crashes_have_their_messages() throws Exception {
    List<String> once =
        List.of(
            exec("n1", "chance"),
            "exec n2 " + LinuxSources.compile("panics.go", programs),
            exec("n3", "assert"),
            "exec n4 env",
            "wait 1000",
            "exception n2",
            "exception n3",
            "trace");
    List<String> lines =
        Script.run(
            Stream.of(once, List.of("again"), once).flatMap(List::stream).toArray(String[]::new));

    assertThat(lines.subList(0, lines.size() / 2))
        .isEqualTo(lines.subList(lines.size() / 2, lines.size()))
        .contains(
            "n1 ended with 0",
            "n2 ended with 2",
            "n3 ended with 134",
            "n4: PATH=/usr/local/bin:/usr/bin:/bin")
        .anyMatch(
            line -> line.matches("exception: .*panic: runtime error: invalid memory address.*"))
        .anyMatch(line -> line.matches("exception: behaves was killed by SIGABRT: .*count == 0.*"));
  }

  @Test
  void it_talks_with_java_programs_and_not_with_the_real_machine() throws Exception {
    try (ServerSocket real = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<String> lines =
          Script.run(
              "start java Sockets greet",
              exec("linux", "serve"),
              "wait 100",
              "start n1 Sockets half linux",
              exec("n2", "dial 10.0.0.1 7"),
              "cut n3 linux",
              exec("n3", "dial 10.0.0.2 7"),
              exec("n4", "dial 127.0.0.1 " + real.getLocalPort()),
              exec("n5", "refused"),
              exec("n6", "ioctl"),
              "watch linux",
              "wait 200000",
              "notes");

      assertThat(lines)
          .contains(
              "n1: 42",
              "after SEND behaves",
              "n2: got 1",
              "n3: Connection timed out",
              "n4: Connection refused",
              "n5: Function not implemented",
              "note: the simulation refuses the system call kcmp with ENOSYS",
              "note: the simulation refuses ioctl 0x8905 with ENOTTY");
    }
  }

  @Test
  void its_vdso_its_group_and_its_locks_are_as_on_linux() throws Exception {
    assertThat(
            Script.run(
                exec("n1", "vdso"),
                exec("n2", "killpg"),
                "serve n3",
                "child n3 flock lock sleep 1",
                "wait 500",
                "child n3 flock lock true",
                "wait 2000"))
        .contains("n1 ended with 139", "n2 ended with 143", "[flock, lock, true] ended with 0");
  }

  @Test
  void process_ids_count_on_when_a_host_starts_again() throws Exception {
    assertThat(
            Script.run(
                exec("n1", "pid"), "wait 100", "power-off n1", exec("n1", "pid"), "wait 100"))
        .containsSubsequence("n1: 100", "n1: 101");
  }

  @Test
  @Tag("linux")
  void failed_calls_are_named_and_logged_with_their_paths_and_addresses(@TempDir Path folder)
      throws Exception {
    Path script =
        Files.writeString(
            folder.resolve("start"), "$1 dial 10.0.0.1 7; cat /proc/kallsyms /node/none");
    Path log = folder.resolve("calls");

    assertThat(
            SimulatorTester.run(
                Script.class,
                List.of("-Dordeal.calls=" + log),
                "exec n1 sh " + script + " " + behaves,
                "wait 1000",
                "failed-calls n1"))
        .anyMatch(line ->
            line.matches("the last calls that failed: .*openat \"/node/none\" with ENOENT.*"))
        .contains("a possible cause: the simulation has no /proc/kallsyms");
    assertThat(Files.readString(log))
        .contains(") \"10.0.0.1:7\" = ECONNREFUSED\n", ") \"/node/none\" = ENOENT\n");
  }

  @Test
  void only_python_sources_show_their_real_times(@TempDir Path folder) throws Exception {
    FileTime time = FileTime.fromMillis(1_234_000);
    Path source = Files.setLastModifiedTime(Files.createFile(folder.resolve("a.py")), time);
    Path other = Files.setLastModifiedTime(Files.createFile(folder.resolve("a.txt")), time);

    assertThat(
            Script.run("exec n1 stat -c %Y " + source, "exec n2 stat -c %Y " + other, "wait 100"))
        .contains("n1: 1234", "n2 ended with 0")
        .doesNotContain("n2: 1234");
  }

  @Test
  void a_resolver_that_asks_dns_finds_the_hosts() throws Exception {
    assertThat(Script.run(exec("n1", "dns n2"), exec("n2", "dns example.invalid"), "wait 100"))
        .contains("n1: 10.0.0.2", "n2: Unknown host");
  }

  @Test
  void other_goroutines_run_while_one_waits_or_spins() throws Exception {
    assertThat(
            Script.run(
                "slow n1", "exec n1 " + LinuxSources.compile("waits.go", programs), "wait 10000"))
        .contains("n1: fsync true", "n1: sleep true", "n1: spin true");
  }

  @Test
  void faults_of_its_host_reach_it() throws Exception {
    List<String> lines =
        Script.run(
            exec("paused", "tick"),
            exec("jumped", "tick"),
            exec("wrong", "tick"),
            exec("slow", "tick"),
            exec("killed", "tick"),
            "wait 1000",
            "pause paused",
            "jump jumped 60000",
            "wall wrong -3000",
            "skew slow -500000",
            "kill killed",
            "wait 13500",
            "resume paused",
            exec("killed", "tick"),
            "wait 12000");

    assertThat(lines)
        .filteredOn(line -> line.contains(": "))
        .containsExactly(
            "paused: 14 s, wall 14 s",
            "paused: 24 s, wall 24 s",
            "jumped: 61 s, wall 61 s",
            "jumped: 71 s, wall 71 s",
            "jumped: 81 s, wall 81 s",
            "wrong: 10 s, wall 7 s",
            "wrong: 20 s, wall 17 s",
            "slow: 10 s, wall 10 s",
            "killed: 10 s, wall 10 s");
  }

  @Test
  @Tag("linux")
  void a_program_that_spins_or_cannot_start_ends_the_simulation() throws Exception {
    List<String> lines =
        SimulatorTester.run(
            Script.class,
            List.of("-Dordeal.longest-native-step=1"),
            exec("n1", "spin"),
            "wait 100000",
            "again",
            exec("n2", "count"),
            "wait 100000",
            "again",
            exec("n4", "polls"),
            "wait 1000",
            "again",
            "exec n3 /missing",
            "wait 1");

    assertThat(lines)
        .anyMatch(line ->
            line.startsWith(
                "problem: n1: thread behaves 100 spins without a system call. It has looped for a virtual minute, in main < "))
        .anyMatch(line ->
            line.startsWith(
                "problem: n2: thread behaves 100 spins without a system call. It has looped for a virtual minute, in count_forever < main < "))
        .contains(
            "n4 ended with 0",
            "problem: n3: missing cannot be simulated: /missing or its interpreter does not exist");
  }

  @Test
  @Tag("linux")
  @Tag("nightly")
  void a_long_start_is_not_slowed_down_like_a_busy_loop() throws Exception {
    assertThat(Script.run(exec("n1", "modules"), "wait 100")).contains("n1 ended with 0");
  }

  @Test
  @Tag("linux")
  @Tag("nightly")
  void loading_a_dump_is_not_slowed_down_like_a_busy_loop() throws Exception {
    assertThat(Script.run(exec("n1", "dump"), "wait 200")).contains("n1 ended with 0");
  }

  @Test
  @Tag("linux")
  void a_polling_loop_rests_and_a_computation_does_not() throws Exception {
    assertThat(
            Script.run(
                exec("n1", "long-rounds"),
                exec("n2", "short-rounds"),
                exec("n3", "atomics"),
                "wait 1000",
                "notes"))
        .contains("n1: computed in 0 ms", "n1 ended with 0")
        .contains("n2: scanned in 0 ms", "n2: counted in 0 ms", "n2 ended with 0")
        .contains("n3: added in 0 ms, lost 0")
        .noneMatch(line -> line.contains("busy loop"));
  }

  @Test
  @Tag("linux")
  void the_processor_offers_no_random_numbers_where_they_can_be_hidden() throws Exception {
    String flags = Files.readString(Path.of("/proc/cpuinfo"));
    boolean shows = flags.contains(" rdrand") && !flags.contains(" cpuid_fault");

    assertThat(Script.run(exec("n1", "features"), "wait 1000"))
        .contains("n1: vectors 1, random " + (shows ? 1 : 0))
        .anyMatch(line -> line.matches("n1: random_device (\\d+) (?!\\1$)\\d+"))
        .isEqualTo(
            SimulatorTester.run(Script.class, List.of(), exec("n1", "features"), "wait 1000"));
  }

  @Test
  @Tag("linux")
  void it_runs_in_a_usual_container_and_says_where_it_cannot(@TempDir Path folder)
      throws Exception {
    assertThat(echoWithout(folder, Sys.PERSONALITY, Sys.PROCESS_VM_READV, Sys.PROCESS_VM_WRITEV))
        .contains("n1: hello", "note: this machine forbids fixed addresses");
    assertThat(echoWithout(folder, Sys.PTRACE))
        .contains("problem: n1: echo cannot be simulated: ptrace is not permitted");
  }

  private static String echoWithout(Path folder, Sys... forbidden) throws Exception {
    List<String> confined =
        List.of(
            LinuxSources.compile("confined.c", folder).toString(),
            Stream.of(forbidden)
                .map(call -> String.valueOf(call.number()))
                .collect(Collectors.joining(",")));
    Process jvm =
        SimulatorTester.jvm()
            .start(
                List.of("-Djava.io.tmpdir=" + folder),
                Script.class,
                List.of("exec n1 echo hello", "wait 100", "notes"),
                builder -> {
                  builder.command().addAll(0, confined);
                  return builder.redirectErrorStream(true);
                });
    return String.join("\n", LinuxSources.outputOf(jvm));
  }

  /** Runs a program twice, killing the first run; then says so, and waits. */
  static final class Abandoning {
    private Abandoning() {}

    public static void main(String[] arguments) throws Exception {
      Path folder = Path.of(arguments[1]);
      Simulation simulation = Simulation.begin(1);
      Host host = simulation.addHost("n1", folder.resolve("n1"));
      for (int i = 0; i < 2; i++) {
        host.kill();
        host.start(
            new LinuxProgram(List.of(arguments[0], "family"), Map.of(), folder.resolve("log")),
            code -> {});
        simulation.run(simulation.now() + 1_000_000_000);
      }
      System.out.println("obstacle: " + LinuxProgram.unsupported().orElse("none"));
      System.exit(System.in.read());
    }
  }

  @Test
  @Timeout(120)
  void no_process_outlives_its_host_or_a_killed_jvm(@TempDir Path folder) throws Exception {
    Process jvm =
        SimulatorTester.jvm()
            .start(
                List.of(),
                Abandoning.class,
                List.of(behaves, folder.toString()),
                streams -> streams.redirectErrorStream(true));
    try (BufferedReader output = jvm.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.readLine()).isEqualTo("obstacle: none");
      List<ProcessHandle> processes = jvm.descendants().toList();
      assertThat(processes).hasSize(2).allMatch(LinuxProgramTests::runs);

      jvm.toHandle().destroyForcibly();

      while (processes.stream().anyMatch(LinuxProgramTests::runs)) {
        Thread.sleep(20);
      }
    } finally {
      jvm.destroyForcibly();
    }
  }

  /** A zombie counts as alive, but has no command. */
  private static boolean runs(ProcessHandle process) {
    return process.info().command().isPresent();
  }
}
