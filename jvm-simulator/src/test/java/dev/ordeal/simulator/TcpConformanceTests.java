package dev.ordeal.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.tcp.Cases;
import dev.ordeal.simulator.tcp.LinuxNetwork;
import dev.ordeal.simulator.tcp.SimulatedNetwork;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the same programs with real and with simulated sockets. */
class TcpConformanceTests {
  private record Outcome(String world, String line, int virtualSeconds) {}

  private static List<Outcome> simulated;

  @BeforeAll
  static void simulate() throws Exception {
    List<String> lines = SimulatorTester.run(SimulatedNetwork.class, List.of());
    assertThat(lines).allMatch(line -> line.contains("|"));
    simulated =
        lines.stream()
            .map(line -> line.split("\\|", -1))
            .map(parts -> new Outcome(parts[0], parts[1], Integer.parseInt(parts[2])))
            .toList();
  }

  @Test
  @Tag("linux")
  void linux_does_what_the_cases_expect() throws Exception {
    Needs.root();
    Needs.that(
        Prerequisite.NAMESPACES,
        new ProcessBuilder("sh", "-c", "unshare --net iptables -S && ip -V").start().waitFor() == 0,
        "cuts between real sockets need unshare, ip and iptables");
    Process jvm =
        new ProcessBuilder(
                "unshare",
                "--net",
                SimulatorTester.jvm().java().toString(),
                "-cp",
                System.getProperty("java.class.path"),
                LinuxNetwork.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8).lines())
        .containsSequence(Cases.expected());
  }

  @Test
  void the_simulation_does_the_same_with_any_window() {
    assertThat(lines("usual")).containsExactlyElementsOf(Cases.expected());
    assertThat(lines("small window")).containsExactlyElementsOf(Cases.expected());
  }

  @Test
  void without_back_off_only_what_follows_a_heal_differs() {
    List<String> lines = lines("no back-off");

    assertThat(Cases.expected().stream().filter(line -> !lines.contains(line)))
        .map(line -> line.substring(0, line.indexOf(" with ")))
        .containsOnly("back-off", "lost reset");
  }

  @Test
  void it_gives_up_after_the_times_of_linux() {
    assertThat(virtualSeconds("keepalive in a cut")).containsOnly(4);
    assertThat(virtualSeconds("lasting connect")).containsOnly(127);
    assertThat(virtualSeconds("lost acknowledgements")).containsOnly(924);
  }

  @Test
  void buffers_that_were_asked_for_take_their_bytes_at_once() {
    assertThat(virtualSeconds("large buffers")).containsOnly(0);
  }

  private static List<String> lines(String world) {
    return simulated.stream()
        .filter(each -> each.world().equals(world))
        .map(Outcome::line)
        .toList();
  }

  private static List<Integer> virtualSeconds(String name) {
    return simulated.stream()
        .filter(each -> each.line().startsWith(name))
        .map(Outcome::virtualSeconds)
        .toList();
  }
}
