package dev.ordeal.environments.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PauseObserverTests {

  /** Systems without {@code /proc} have only this way. */
  @Test
  void ps_shows_whether_a_process_is_stopped() throws Exception {
    Process process = new ProcessBuilder("sleep", "60").start();
    try {
      List<Long> pids = List.of(process.pid());
      assertThat(PauseObserver.statesFromPs(pids)).hasSize(1).noneMatch(Proc::isStopped);

      PauseObserver.stop(() -> pids);

      assertThat(PauseObserver.statesFromPs(pids)).containsExactly("T");
    } finally {
      process.destroyForcibly();
    }
  }
}
