package dev.ordeal.harness.target;

import static dev.ordeal.harness.Environments.local;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Unready;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What the author of a target is told about usual mistakes. */
class MistakenTargetTests {
  private static final Setting<String> EVICT =
      new Setting<>("evict", ValueType.oneOf("yes", "no"), "yes", "Whether old values may go");

  /** Declares a setting but does not take it, and throws wherever it can. */
  private static final class Mistaken implements Target {
    @Override
    public String name() {
      return "mistaken";
    }

    @Override
    public String description() {
      return "a target with mistakes";
    }

    @Override
    public Settings settings() {
      return Settings.of(EVICT);
    }

    @Override
    public List<Port> ports() {
      return List.of(new Port("client", 7399, Port.Role.CLIENT));
    }

    @Override
    public Launch launch(NodeView view) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Boolean> ready(ClientView view) {
      throw new IllegalStateException("no leader yet");
    }

    @Override
    public Client client(int process, ClientView view) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void a_setting_that_is_not_taken_is_refused() {
    Target target = new Mistaken();

    assertThat(target.with(Map.of("evict", "yes"))).isSameAs(target);
    assertThatThrownBy(() -> target.with(Map.of("evict", "no")))
        .hasMessage(
            "target mistaken has settings but cannot change them: its class must implement"
                + " with(Settings)");
  }

  @Test
  void a_reason_that_ready_throws_is_told() {
    Target target = new Mistaken();

    assertThat(Unready.ask(() -> target.ready((ClientView) null)).toCompletableFuture().join())
        .contains("no leader yet");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void an_exception_without_a_message_is_named() {
    assertThatThrownBy(() -> local().check(new Mistaken()))
        .isInstanceOf(EnvironmentException.class)
        .hasMessage(
            "the method launch of target mistaken failed:"
                + " java.lang.UnsupportedOperationException");
  }
}
