package dev.ordeal.environments.docker.compose;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.targetapi.yaml.Yaml;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownKeysTests {
  private static void require(String yaml) throws EnvironmentException {
    KnownKeys.require(ComposeConfig.of(Yaml.parse("c.yml", "{" + yaml + "}"), Set.of("a")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          services: {a: {}}, jobs: {b: {image: i}}                 | jobs
          services: {a: {pre_start: [{volumes: [data]}]}}          | services.a.pre_start.volumes
          services: {a: {post_start: [{network_mode: host}]}}      | services.a.post_start.network_mode
          services: {a: {mounts: [data]}}                          | services.a.mounts
          """)
  void a_key_that_could_mount_or_connect_is_refused_by_name(String yaml, String key) {
    assertThatThrownBy(() -> require(yaml)).hasMessageContaining(": " + key + ";");
  }

  @Test
  void extensions_and_plain_hooks_are_allowed() {
    assertThatCode(() -> require("x-a: 1, services: {a: {x-b: 2, post_start: [{command: c}]}}"))
        .doesNotThrowAnyException();
  }
}
