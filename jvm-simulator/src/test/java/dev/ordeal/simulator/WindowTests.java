package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections with small windows and short reads. */
class WindowTests {
  private static final String TAKE = "start n2 Streams take";
  private static final String SEND = "start n1 Streams send";

  @Test
  void writers_wait_for_a_small_window_and_do_not_mix_their_messages() throws Exception {
    assertThat(Script.run("window n1 4096", TAKE, SEND, "wait 9000"))
        .contains("n2: waiting 4096")
        .anyMatch(line -> line.startsWith("n2: whole true"));
  }

  @Test
  @Tag("java")
  void split_packets_make_reads_short() throws Exception {
    List<String> lines =
        Script.run(TAKE, SEND, "wait 9000", "again", "split n1", TAKE, SEND, "wait 9000");

    assertThat(lines)
        .filteredOn(line -> line.startsWith("n2: whole true"))
        .hasSize(2)
        .doesNotHaveDuplicates()
        .startsWith("n2: whole true after 20 reads");
  }

  @Test
  void a_writer_with_a_full_window_learns_that_its_peer_has_lost_power() throws Exception {
    assertThat(
            Script.run("window n1 4096", TAKE, SEND, "wait 500", "power-off n2", TAKE, "wait 5000"))
        .filteredOn("n1: Connection reset by peer"::equals)
        .hasSize(2);
  }
}
