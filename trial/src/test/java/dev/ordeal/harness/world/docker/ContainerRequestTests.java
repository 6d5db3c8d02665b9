package dev.ordeal.harness.world.docker;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.text.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerRequestTests {
  private static void check(String settings) throws Exception {
    new ContainerRequest(
            Json.JSON.readTree("{\"Image\": \"db\", \"HostConfig\": {" + settings + "}}"))
        .check();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      "Privileged": true | The setting Privileged
      "Devices": [{}] | The setting Devices
      "Binds": ["/var/run/docker.sock:/engine:rw"] | The mount /var/run/docker.sock
      "CapAdd": ["NET_ADMIN"] | The capability NET_ADMIN
      "NetworkMode": "host" | The network mode host
      "PortBindings": {"53/udp": []} | The mapped port 53/udp
      """)
  void names_what_cannot_be_simulated(String settings, String name) {
    assertThatThrownBy(() -> check(settings))
        .hasMessageStartingWith(name + " of the container db cannot be simulated");
  }

  @Test
  void accepts_limits_and_settings_that_are_off() {
    assertThatCode(() -> check("\"Privileged\": false, \"Links\": [], \"Memory\": 9"))
        .doesNotThrowAnyException();
  }
}
