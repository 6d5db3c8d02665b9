package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** For each family of system calls, one program prints the same on Linux and in the simulation. */
class LinuxConformanceTests {
  static final List<String> FAMILIES =
      List.of(
          "descriptors",
          "files",
          "stamps",
          "transfers",
          "polls",
          "sockets",
          "passing",
          "specials",
          "ipv6",
          "times",
          "signals",
          "processes",
          "futexes",
          "segments",
          "terminals",
          "machine");

  static final List<String> IN_CONTAINER =
      List.of("files", "stamps", "transfers", "specials", "users");

  /** Extra hosts for machine.c, because only about one host in three gets two processors. */
  static final List<String> MORE_MACHINES = List.of("m1", "m2", "m3", "m4", "m5", "m6");

  @TempDir static Path programs;
  private static List<String> simulated;

  @BeforeAll
  static void simulate() throws Exception {
    List<String> script = new ArrayList<>();
    for (String family : FAMILIES) {
      script.add("exec " + family + " " + LinuxSources.compile(family + ".c", programs));
    }
    MORE_MACHINES.forEach(host -> script.add("exec " + host + " " + programs.resolve("machine")));
    Path users = LinuxSources.compile("users.c", programs);
    script.addAll(List.of("root users", "exec users " + users));
    TestImage image = TestImage.of(programs.resolve("image"), "sh", "true");
    for (String family : IN_CONTAINER) {
      Files.copy(programs.resolve(family), image.path("/bin/" + family));
      script.add("container contained-%s %s init folder,/work".formatted(family, image.folder()));
      script.add("exec contained-%s %1$s".formatted(family));
    }
    script.addAll(List.of("wait 60000", "notes"));
    simulated = Script.run(script.toArray(String[]::new));
  }

  @ParameterizedTest
  @FieldSource("FAMILIES")
  void a_program_prints_what_it_prints_on_linux(String family, @TempDir Path folder)
      throws Exception {
    assertThat(printedBy(family))
        .isNotEmpty()
        .containsExactlyElementsOf(LinuxSources.runOnLinux(programs.resolve(family), folder));
    assertThat(simulated).contains(family + " ended with 0");
  }

  private static List<String> printedBy(String host) {
    String start = host + ": ";
    return simulated.stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .toList();
  }

  @Test
  void root_can_do_what_it_can_on_linux(@TempDir Path folder) throws Exception {
    Needs.root();
    a_program_prints_what_it_prints_on_linux("users", folder);
  }

  @ParameterizedTest
  @FieldSource("IN_CONTAINER")
  void a_program_prints_the_same_in_a_container(String family) {
    assertThat(printedBy("contained-" + family))
        .isNotEmpty()
        .containsExactlyElementsOf(printedBy(family));
  }

  @ParameterizedTest
  @FieldSource("MORE_MACHINES")
  void a_thread_keeps_to_its_processors_however_many_the_host_has(String host) {
    assertThat(printedBy(host)).isEqualTo(printedBy("machine"));
  }

  @Test
  void tools_that_read_proc_say_what_they_say_on_linux(@TempDir Path folder) throws Exception {
    LinuxSources.needPythonModule("psutil", folder);
    List<String> command = List.of(LinuxSources.PYTHON, LinuxSources.path("inspects.py"));

    assertThat(Script.run("exec n1 " + String.join(" ", command), "wait 60000"))
        .filteredOn(line -> line.startsWith("n1: "))
        .map(line -> line.substring("n1: ".length()))
        .isEqualTo(LinuxSources.outputOf(LinuxSources.start(command, folder)))
        .noneMatch(line -> line.contains("False") && !line.equals("False False"));
  }

  @Test
  void nothing_is_refused() {
    assertThat(simulated)
        .filteredOn(line -> line.startsWith("problem: ") || line.contains("refuses"))
        .isEmpty();
  }
}
