package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EngineRequestTests {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  @Test
  void work_of_our_own_does_not_use_up_the_limit() throws EnvironmentException {
    long end = System.nanoTime() + LIMIT.toNanos() * 3 / 2;

    String answer =
        DockerEngine.answer(
            () -> {
              while (System.nanoTime() - end < 0) {
                Thread.onSpinWait();
              }
              return "OK";
            },
            LIMIT);

    assertThat(answer).isEqualTo("OK");
  }

  @Test
  void waiting_for_the_engine_uses_it_up() {
    CompletableFuture<String> engine = new CompletableFuture<>();

    assertThatThrownBy(() -> DockerEngine.answer(engine::get, Duration.ofMillis(50)))
        .hasMessage("the engine does not answer within 50 ms");
    engine.complete("too late");
  }
}
