package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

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
          "machine");

  @TempDir static Path programs;
  private static List<String> simulated;

  @BeforeAll
  static void simulate() throws Exception {
    List<String> script = new ArrayList<>();
    for (String family : FAMILIES) {
      script.add("exec " + family + " " + LinuxSources.compile(family + ".c", programs));
    }
    script.addAll(List.of("wait 60000", "notes"));
    simulated = Script.run(script.toArray(String[]::new));
  }

  @ParameterizedTest
  @FieldSource("FAMILIES")
  void a_program_prints_what_it_prints_on_linux(String family, @TempDir Path folder)
      throws Exception {
    String host = family + ": ";
    assertThat(
            simulated.stream()
                .filter(line -> line.startsWith(host))
                .map(line -> line.substring(host.length())))
        .isNotEmpty()
        .containsExactlyElementsOf(LinuxSources.runOnLinux(programs.resolve(family), folder));
    assertThat(simulated).contains(family + " ended with 0");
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
