package dev.ordeal.harness.environment.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sorts the keys of services. A key that is not listed here is refused, also one of a later
 * Compose.
 */
final class ComposeKeys {
  private static final Set<String> SIMULATED =
      words(
          """
      build command configs container_name depends_on deploy domainname entrypoint env_file
      environment extends extra_hosts healthcheck hostname image init links network_mode networks
      platform profiles pull_policy read_only restart scale secrets stop_signal tmpfs user volumes
      volumes_from working_dir
      """);

  /** No program in a container can notice these. */
  private static final Set<String> INVISIBLE =
      words("annotations attach develop expose label_file labels logging ports");

  /** Limits and rights, without which a server usually works in the same way. */
  private static final Set<String> WITHOUT_EFFECT =
      words(
          """
      blkio_config cap_add cap_drop cgroup_parent cpu_count cpu_percent cpu_period cpu_quota
      cpu_shares cpus cpuset dns dns_opt dns_search mac_address mem_limit mem_reservation
      mem_swappiness memswap_limit oom_kill_disable oom_score_adj pids_limit security_opt shm_size
      stdin_open stop_grace_period storage_opt sysctls tty ulimits
      """);

  private ComposeKeys() {}

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  /** Refuses what cannot be simulated, and returns a note on the keys that have no effect. */
  static Optional<String> check(JsonNode config) {
    List<String> refusals = new ArrayList<>();
    Set<String> idle = new TreeSet<>();
    ComposeValues.entries(config.path("services"))
        .forEach(
            (name, service) -> {
              List<String> refused = new ArrayList<>(refusedValues(service));
              ComposeValues.entries(service)
                  .forEach(
                      (key, value) -> {
                        if (isOff(value) || key.startsWith("x-")) {
                          return;
                        }
                        if (WITHOUT_EFFECT.contains(key)) {
                          idle.add(key);
                        } else if (!SIMULATED.contains(key) && !INVISIBLE.contains(key)) {
                          refused.add(key);
                        }
                      });
              if (!service.at("/deploy/resources").isEmpty()) {
                idle.add("deploy.resources");
              }
              if (!refused.isEmpty()) {
                refusals.add(
                    "service %s has '%s'".formatted(name, String.join("' and '", refused)));
              }
            });
    if (!refusals.isEmpty()) {
      throw new NotSimulatedException(String.join(", ", refusals));
    }
    return idle.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these keys of the Compose file have no effect in the simulation: "
                + String.join(", ", idle));
  }

  private static boolean isOff(JsonNode value) {
    return value.isNull()
        || (value.isBoolean() && !value.asBoolean())
        || (value.isContainerNode() && value.isEmpty());
  }

  private static List<String> refusedValues(JsonNode service) {
    List<String> refused = new ArrayList<>();
    ComposeValues.text(service.path("network_mode"))
        .filter(mode -> !mode.matches("bridge|default|none"))
        .ifPresent(mode -> refused.add("network_mode: " + mode));
    ComposeValues.text(service.path("platform"))
        .filter(platform -> !platform.matches("linux|(linux/)?(amd64|x86[_-]64)(/.*)?"))
        .ifPresent(platform -> refused.add("platform: " + platform));
    if (!service.at("/deploy/resources/reservations/devices").isEmpty()) {
      refused.add("deploy.resources.reservations.devices");
    }
    return refused;
  }
}
