package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What programs learn about their machine comes from the simulation, or else is reported. */
class MachineTests {
  @TempDir private Path directory;

  @Test
  @Tag("java")
  void figures_and_hash_codes_are_the_same_in_each_simulation() throws Exception {
    List<String> lines =
        Script.run(
            "start n1 Machine figures",
            "wait 100",
            "again",
            "outside",
            "start n1 Machine figures",
            "wait 100",
            "full n1",
            "start n1 Machine figures",
            "wait 100");

    List<String> first = lines.subList(1, 8);
    assertThat(first)
        .startsWith(
            "n1: 0.0",
            "n1: 512",
            "n1: [n1/10.0.0.1/24 [/10.0.0.255]]",
            "n1: [localhost/127.0.0.1/8 [null]]");
    assertThat(first.get(5).split(" ", -1)).doesNotHaveDuplicates().doesNotContain("1");
    assertThat(lines.subList(8, lines.size())).containsSequence(first).contains("n1: 0");
  }

  @Test
  @Tag("java")
  void the_collector_and_earlier_simulations_leave_no_mark() throws Exception {
    List<String> lines =
        Script.run(
            "start n1 Machine identities",
            "wait 100",
            "again",
            "host n1",
            "wait 1",
            "start n1 Machine identities",
            "wait 100",
            "again",
            "start n1 Machine identities",
            "wait 100",
            "start n1 Machine references",
            "wait 100");

    List<String> printed = lines.stream().filter(line -> line.startsWith("n1: ")).toList();
    List<String> first = printed.subList(0, 6);
    assertThat(first).doesNotHaveDuplicates().doesNotContain("n1: 1").endsWith("n1: true");
    assertThat(printed.subList(6, 11)).doesNotContainAnyElementsOf(first);
    assertThat(printed.subList(12, 18)).isEqualTo(first);
    assertThat(printed).endsWith("n1: false [entry]", "n1: null");
  }

  @Test
  @Tag("java")
  void a_later_certificate_is_valid_unless_the_date_is_set() throws Exception {
    Path keys = directory.resolve("keys.p12");
    List<String> keytool =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/keytool", "-keystore", keys.toString()));
    keytool.addAll(
        List.of(
            "-genkeypair -keyalg EC -dname CN=n1 -storepass secret -startdate 2031/05/01"
                .split(" ", -1)));
    assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();

    assertThat(
            Script.run(
                "date n2 2030-02-03T00:00:00Z",
                "date n3 2031-06-01T00:00:00Z",
                "start n1 Machine date " + keys,
                "start n2 Machine date " + keys,
                "start n3 Machine date " + keys,
                "wait 1000"))
        .contains(
            "n1: valid",
            "n2: 2030-02-03 2030-02-03T00:00:00Z",
            "n2: CertificateNotYetValidException",
            "n3: valid");
  }

  @Test
  void native_code_is_named_and_a_shell_that_writes_is_refused() throws Exception {
    assertThat(
            Script.run(
                "start n1 Machine native",
                "wait 100",
                "notes",
                "start n1 Machine shell",
                "wait 100"))
        .contains(
            "n1 ended with 0",
            "note: the native library libmine*.so can reach the real disk",
            "problem: n1: the program starts another one: sh -c uname > answer");
  }
}
