package dev.ordeal.search.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeartbeatTests {
  @Test
  void thirty_quiet_seconds_bring_a_line_about_the_present_work() {
    List<String> lines = new ArrayList<>();
    AtomicLong seconds = new AtomicLong();
    try (Heartbeat heartbeat =
        new Heartbeat("still probing", lines::add, () -> seconds.get() * 1_000_000_000L)) {
      seconds.set(5);
      heartbeat.postpone();
      heartbeat.setStatus("still shrinking");
      while (seconds.incrementAndGet() < 70) {
        heartbeat.printIfQuiet();
      }
    }

    assertThat(lines).containsExactly("after 35 s: still shrinking", "after 65 s: still shrinking");
  }
}
