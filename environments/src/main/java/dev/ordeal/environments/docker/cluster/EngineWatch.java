package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Uninterrupted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Notices when an engine is lost during a trial, or restarts and takes its containers with it. No
 * fault does that, so the trial proves nothing.
 */
final class EngineWatch implements AutoCloseable {
  private static final int PAUSE_MILLIS = 1_000;

  /** How long an engine may stay silent. A busy machine needs many seconds at times. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  /** How long it may refuse to answer, as while it restarts without touching its containers. */
  private static final Duration REFUSAL = Duration.ofSeconds(5);

  private final Map<Engine, List<String>> engines;
  private final Map<String, NodeNetwork> networks;
  private final AtomicReference<String> lost = new AtomicReference<>();
  private volatile boolean closed;

  /**
   * Asks all engines now and then, in other threads.
   *
   * @param networks by node; their containers run for the whole trial
   */
  EngineWatch(Machines machines, Map<String, NodeNetwork> networks, Executor workers) {
    this.engines = machines.byEngine();
    this.networks = networks;
    engines.keySet().forEach(engine -> workers.execute(() -> watch(engine)));
  }

  private void watch(Engine engine) {
    while (!closed && !isLost()) {
      ask(engine);
      ProbeSender.await(PAUSE_MILLIS);
    }
  }

  private void ask(Engine engine) {
    long deadline = System.nanoTime() + REFUSAL.toNanos();
    Optional<String> wrong = wrong(engine);
    while (wrong.isPresent() && System.nanoTime() < deadline) {
      ProbeSender.await(PAUSE_MILLIS);
      wrong = wrong(engine);
    }
    wrong.ifPresent(why ->
        lost.compareAndSet(
            null,
            "a container engine was lost during the trial, with %s on it; %s"
                .formatted(String.join(" ", engines.get(engine)), engine.named(why))));
  }

  private Optional<String> wrong(Engine engine) {
    String container = networks.get(engines.get(engine).get(0)).container();
    try {
      boolean runs =
          DockerEngine.answer(
              () -> engine.client().inspectContainerCmd(container).exec().getState().getRunning(),
              SILENCE);
      return runs ? Optional.empty() : Optional.of("its containers have ended");
    } catch (EnvironmentException e) {
      return Optional.of(
          e.getCause() != null && e.getCause().getCause() instanceof NotFoundException
              ? "its containers are gone"
              : e.getMessage());
    }
  }

  /** Returns whether an engine is known to be lost. */
  boolean isLost() {
    return lost.get() != null;
  }

  /** Asks all engines once more, and returns which was lost first, in words; empty if none was. */
  Optional<String> lost() {
    return Uninterrupted.get(() -> {
      if (!isLost()) {
        engines.keySet().forEach(this::ask);
      }
      return Optional.ofNullable(lost.get());
    });
  }

  @Override
  public void close() {
    closed = true;
  }
}
