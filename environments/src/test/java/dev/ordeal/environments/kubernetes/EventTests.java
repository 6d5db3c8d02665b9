package dev.ordeal.environments.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventTests {
  private static final Pod POD =
      Pod.of(
          Tool.json(
              """
              {"metadata": {"uid": "pod"}, "status": {"containerStatuses": [{"name": "web",
                "lastState": {"terminated": {"exitCode": 1, "startedAt": "2026-01-01T10:00:00Z"}}}]}}
              """));

  @ParameterizedTest
  @CsvSource({
    "Killing, web, 10:00:30, true",
    "Killing, web, 09:59:30, false",
    "Killing, sidecar, 10:00:30, false",
    "Unhealthy, web, 10:00:30, false"
  })
  void only_a_kill_during_the_last_run_of_a_container_explains_its_end(
      String reason, String container, String time, boolean explains) {
    String part = "spec.containers{" + container + "}";
    Event event = new Event("", "web", "pod", part, reason, "", false, "2026-01-01T" + time + "Z");

    assertThat(event.hasStopped(POD, POD.containers().get(0))).isEqualTo(explains);
  }
}
