package dev.ordeal.junit.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.linux.ImageFiles;
import dev.ordeal.simulator.net.Attachment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerRequestTests {
  private static List<String> check(String settings) throws Exception {
    return new ContainerRequest(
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
          "Binds": ["/proc:/host:rw"] | The mount /proc
          "NetworkMode": "host" | The setting NetworkMode: host
          "PortBindings": {"53/udp": []} | The mapped port 53/udp
          """)
  void names_what_cannot_be_simulated(String settings, String name) {
    assertThatThrownBy(() -> check(settings))
        .hasMessageStartingWith(name + " of the container db cannot be simulated");
  }

  @Test
  void notes_limits_and_capabilities_and_skips_settings_that_are_off() throws Exception {
    assertThat(
            check(
                "\"Privileged\": false, \"Links\": [], \"Memory\": 9, \"CapAdd\": [\"IPC_OWNER\"]"))
        .satisfiesExactly(
            note -> assertThat(note).contains("(Memory)"),
            note -> assertThat(note).contains("(CapAdd)"));
  }

  @Test
  void a_health_check_inherits_each_part_by_itself() throws Exception {
    ImageConfig config =
        ImageConfig.of(
            Json.JSON.readTree(
                "{\"Cmd\": [\"db\"], \"Healthcheck\": {\"Test\": [\"CMD\", \"ping\"], \"Retries\": 7}}"));
    ImageConfig.HealthCheck check =
        new ContainerRequest(Json.JSON.readTree("{\"Healthcheck\": {\"Interval\": 1000000000}}"))
            .spec(
                new CachedImage("sha256:0", config, new ImageFiles(Path.of("image"), Map.of())),
                "db",
                new Attachment(Map.of(), Map.of()),
                new Volumes())
            .healthCheck()
            .orElseThrow();

    assertThat(check.command()).containsExactly("ping");
    assertThat(check.interval()).hasSeconds(1);
    assertThat(check.retries()).isEqualTo(7);
  }
}
