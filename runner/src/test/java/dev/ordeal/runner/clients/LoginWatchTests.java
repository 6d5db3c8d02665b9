package dev.ordeal.runner.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.RefusedLogin;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoginWatchTests {
  private static final long SECOND = 1_000_000_000L;
  private static final Map<String, String> REFUSED = Map.of("n1", RefusedLogin.error("no"));

  private final LoginWatch watch = new LoginWatch();

  @Test
  void a_node_that_refuses_for_three_seconds_ends_the_wait() {
    assertThat(watch.keepsRefusing(REFUSED, 50 * SECOND)).isFalse();
    assertThat(watch.keepsRefusing(REFUSED, 52 * SECOND)).isFalse();
    assertThat(watch.keepsRefusing(REFUSED, 53 * SECOND)).isTrue();
  }

  @Test
  void any_other_answer_starts_the_time_anew() {
    assertThat(watch.keepsRefusing(REFUSED, 0)).isFalse();
    assertThat(watch.keepsRefusing(Map.of("n1", "starting up"), 10 * SECOND)).isFalse();
    assertThat(watch.keepsRefusing(REFUSED, 20 * SECOND)).isFalse();
    assertThat(watch.keepsRefusing(Map.of("n2", "starting up"), 30 * SECOND)).isFalse();
    assertThat(watch.keepsRefusing(REFUSED, 40 * SECOND)).isFalse();
  }
}
