package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JDK's HTTP clients and its server. */
class HttpTests {
  private static List<String> story(boolean collects) {
    return List.of(
        "start n1 Web serve",
        "wait 100",
        "start n2 WebClients n1 " + collects,
        "wait 15000",
        "cut n2 n1",
        "wait 20000",
        "trace");
  }

  @Test
  @Tag("java")
  void clients_work_in_virtual_time_whenever_the_garbage_collector_comes() throws Exception {
    List<String> script = new ArrayList<>(story(false));
    script.add("again");
    script.addAll(story(true));

    List<String> lines = Script.run(script.toArray(String[]::new));

    assertThat(lines.subList(0, lines.size() / 2))
        .containsSequence("n2: 200", "n2: 1", "n2: 200", "n2: 1", "n2: HttpConnectTimeoutException")
        .noneMatch(line -> line.startsWith("problem"))
        .isEqualTo(lines.subList(lines.size() / 2, lines.size()));
  }
}
