package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events of programs, and faults that land exactly at one. */
class EventTests {
  @Test
  @Tag("java")
  void a_listener_hears_of_all_events_outside_of_initialisers_and_changes_nothing()
      throws Exception {
    List<String> lines =
        Script.run(
            "watch n1",
            "start n1 Eventful",
            "wait 100",
            "trace",
            "again",
            "start n1 Eventful",
            "wait 100",
            "trace");

    assertThat(lines)
        .startsWith(
            "before CREATE new",
            "after CREATE new",
            "before TRUNCATE new",
            "after TRUNCATE new",
            "before FSYNC new",
            "after FSYNC new",
            "before RENAME file",
            "after RENAME file",
            "before CREATE old",
            "after CREATE old",
            "before TRUNCATE old",
            "after TRUNCATE old",
            "before TRUNCATE old",
            "after TRUNCATE old",
            "before DELETE old",
            "after DELETE old",
            "before CONNECT n1",
            "after CONNECT n1",
            "before SEND main",
            "after SEND main",
            "after LOG deleted true",
            "after LOG last line",
            "after LOG other thread");
    List<String> traces = lines.stream().filter(line -> line.startsWith("trace")).toList();
    assertThat(traces).containsExactly(traces.get(0), traces.get(0));
  }

  @Test
  void the_power_fails_exactly_at_an_event() throws Exception {
    assertThat(filesAfter("before FSYNC new")).contains("n1: [tmp]");
    assertThat(filesAfter("after FSYNC new")).contains("n1: [new, tmp]");
    assertThat(filesAfter("after LOG deleted true"))
        .contains("n1: deleted true", "n1: [file, tmp]")
        .doesNotContain("n1: last line", "n1: other thread");
  }

  private static List<String> filesAfter(String event) throws Exception {
    return Script.run(
        "power-off-at n1 " + event,
        "start n1 Eventful",
        "wait 100",
        "start n1 Disk list",
        "wait 100");
  }
}
