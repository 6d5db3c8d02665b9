package dev.ordeal.environments.local;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs programs that see a file of their own as {@code /etc/hosts}, in a mount namespace. So n2
 * means another address to each node, as every link has its own. Their shared memory is their own,
 * too: the kernel frees it when they are killed, which PostgreSQL could not do.
 */
final class OwnHostNames {
  private static final String SCRIPT =
      """
      mount --bind "$0" /etc/hosts && mount -t tmpfs -o mode=1777 shm /dev/shm && exec "$@"
      """;
  private static final long PATIENCE_SECONDS = 10;

  private OwnHostNames() {}

  /** Returns the command that runs another one with this file of host names. */
  static List<String> command(Path hosts, List<String> command) throws IOException {
    Path self = Path.of("/proc/self");
    return command(
        hosts,
        command,
        (int) Files.getAttribute(self, "unix:uid"),
        (int) Files.getAttribute(self, "unix:gid"));
  }

  /** Returns that command for the user who will start it. */
  static List<String> command(Path hosts, List<String> command, int user, int group) {
    List<String> whole = OwnMounts.command();
    whole.add("--ipc");
    if (user != 0) {
      whole.add("--map-root-user");
    }
    whole.addAll(List.of("/bin/sh", "-c", SCRIPT, hosts.toString()));
    if (user != 0) {
      // Root only for the mounts: PostgreSQL, for one, refuses to run as root.
      whole.addAll(List.of("unshare", "--map-user=" + user, "--map-group=" + group));
    }
    whole.addAll(command);
    return whole;
  }

  /**
   * Checks that this machine allows it.
   *
   * @throws EnvironmentException if not, with one line that says what would help
   */
  static void check(String target) throws EnvironmentException {
    try {
      CommandResult.of(
              new ProcessBuilder(command(Path.of("/etc/hosts"), List.of("true"))),
              Duration.ofSeconds(PATIENCE_SECONDS))
          .linesOrThrow();
    } catch (IOException e) {
      throw new EnvironmentException(
          "target %s needs a mount namespace on local, which this user may not create (%s). Use --on docker, or run as root, or on Ubuntu 24.04 allow it: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0"
              .formatted(target, e.getMessage()),
          e);
    }
  }
}
