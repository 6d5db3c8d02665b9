package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** UDP between hosts. The conformance test compares its API with that of a real JVM. */
class DatagramTests {
  private static final String GROUP = "239.1.2.3";
  private static final List<Integer> ALL = IntStream.range(0, 100).boxed().toList();

  private static List<Integer> heard(List<String> lines, String host) {
    return lines.stream()
        .filter(line -> line.startsWith(host + ": "))
        .map(line -> Integer.valueOf(line.substring(host.length() + 2)))
        .toList();
  }

  @Test
  void a_group_reaches_its_members_as_the_link_to_each_allows() throws Exception {
    List<String> script =
        new ArrayList<>(List.of("host n1", "start other Datagrams receive other"));
    for (String member : List.of("whole", "cut", "lossy", "double", "mixed")) {
      script.add("start " + member + " Datagrams receive " + GROUP);
    }
    script.addAll(
        List.of(
            "wait 10",
            "cut n1 cut",
            "lose n1 lossy 0.5",
            "disorder n1 double 1 0",
            "disorder n1 mixed 0 0.5",
            "start n1 Datagrams send " + GROUP,
            "wait 50",
            "heal n1 cut",
            "wait 2000"));

    List<String> lines = Script.run(script.toArray(String[]::new));

    assertThat(heard(lines, "whole")).isEqualTo(ALL);
    assertThat(heard(lines, "other")).isEmpty();
    assertThat(heard(lines, "cut")).isEqualTo(ALL.subList(50, 100));
    assertThat(heard(lines, "lossy")).isSorted().hasSizeBetween(25, 75);
    assertThat(heard(lines, "double")).isSorted().hasSize(200);
    assertThat(heard(lines, "mixed")).containsExactlyInAnyOrderElementsOf(ALL).isNotEqualTo(ALL);
  }

  @Test
  void a_broadcast_reaches_all_hosts_and_a_killed_program_frees_its_port() throws Exception {
    List<String> lines =
        Script.run(
            "start n2 Datagrams receive n2",
            "start n3 Datagrams receive n3",
            "wait 10",
            "kill n2",
            "start n2 Datagrams receive n2",
            "wait 10",
            "start n1 Datagrams send 10.0.0.255",
            "wait 200",
            "start n1 Datagrams send n2",
            "wait 2000");

    assertThat(heard(lines, "n2")).hasSize(200);
    assertThat(heard(lines, "n3")).isEqualTo(ALL);
  }
}
