package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Refuses the keys of a Compose file that its isolation has not considered. A newer Compose may
 * give them containers of their own, which could mount the user's data or pass the guard.
 */
final class KnownKeys {
  private static final Set<String> OF_FILE =
      keys("configs name networks secrets services version volumes");

  private static final Set<String> OF_SERVICE =
      keys(
          """
          annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs
          container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime
          cpu_shares cpus cpuset credential_spec depends_on deploy develop device_cgroup_rules devices
          dns dns_opt dns_search domainname entrypoint env_file environment expose extends
          external_links extra_hosts gpus group_add healthcheck hostname image init ipc isolation
          label_file labels links logging mac_address mem_limit mem_reservation mem_swappiness
          memswap_limit network_mode networks oom_kill_disable oom_score_adj pid pids_limit platform
          ports post_start pre_start pre_stop privileged profiles provider pull_policy
          pull_refresh_after read_only restart runtime scale secrets security_opt shm_size stdin_open
          stop_grace_period stop_signal storage_opt sysctls tmpfs tty ulimits use_api_socket user
          userns_mode uts volume_driver volumes volumes_from working_dir
          """);

  /** With only these, a hook has the mounts and networks of its service. */
  private static final Set<String> OF_HOOK =
      keys("command environment image per_replica privileged user working_dir");

  private KnownKeys() {}

  private static Set<String> keys(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  static void require(ComposeConfig config) throws EnvironmentException {
    List<String> unknown = new ArrayList<>();
    collect(config.root(), OF_FILE, "", unknown);
    config
        .services()
        .forEach((name, service) -> {
          String place = "services." + name + ".";
          collect(service, OF_SERVICE, place, unknown);
          for (String hook : List.of("pre_start", "post_start", "pre_stop")) {
            service.path(hook).forEach(each -> collect(each, OF_HOOK, place + hook + ".", unknown));
          }
        });
    if (!unknown.isEmpty()) {
      throw EnvironmentException.refusal(
          "Ordeal cannot keep these keys of the Compose file away from your data and the outside: %s; leave them out, for example with !reset in a further file"
              .formatted(String.join(", ", unknown)));
    }
  }

  private static void collect(
      JsonNode node, Set<String> known, String place, List<String> unknown) {
    node.propertyStream()
        .filter(each -> !known.contains(each.getKey()) && !each.getKey().startsWith("x-"))
        .filter(each -> !each.getValue().isNull())
        .forEach(each -> unknown.add(place + each.getKey()));
  }
}
