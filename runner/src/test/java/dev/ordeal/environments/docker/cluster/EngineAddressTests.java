package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.harness.Environments;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Engines that a user names, and how nodes are dealt to them. */
class EngineAddressTests {

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a", "a:2376", "http://a:2376", "tcp://a", "tcp://a:1,", "ssh://", "unix:"})
  void says_what_an_address_looks_like(String wrong) {
    assertThatThrownBy(() -> Environments.docker(wrong))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "expected the address of a container engine, as in tcp://host:2376, ssh://user@host or"
                + " unix:///var/run/docker.sock, found '");
  }

  @Test
  void only_docker_has_engines() {
    assertThatThrownBy(() -> new LocalEnvironment().with(Map.of("engines", "tcp://a:2376")))
        .hasMessage("environment local has no settings, so [engines] cannot be set");
    assertThatThrownBy(() -> Environments.docker().with(Map.of("engine", "tcp://a:2376")))
        .hasMessage(
            "environment docker has either the setting 'engines' or some of [compose, project, services, share], found [engine]");
  }

  @Test
  @Tag("docker")
  void an_engine_that_cannot_be_reached_is_named() {
    assertThatThrownBy(() -> Environments.docker("tcp://127.0.0.1:1").leftovers())
        .isInstanceOf(EnvironmentException.class)
        .hasMessageStartingWith("tcp://127.0.0.1:1: ");
    assertThatThrownBy(() -> Environments.docker("ssh://nobody@127.0.0.1:1").leftovers())
        .isInstanceOf(EnvironmentException.class)
        .hasMessageStartingWith("ssh://nobody@127.0.0.1:1: ssh cannot ");
  }

  @Test
  void nodes_are_dealt_in_turn() {
    List<Engine> engines =
        List.of(new Engine("a", null, "a"), new Engine("b", null, "b"), new Engine("c", null, "c"));

    assertThat(new Machines(engines, List.of("n1", "n2", "n3", "n4", "n5")).byEngine().values())
        .containsExactly(List.of("n1", "n4"), List.of("n2", "n5"), List.of("n3"));
    assertThat(new Machines(engines, List.of("n1", "n2")).engines()).hasSize(2);
  }
}
