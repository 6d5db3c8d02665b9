package dev.ordeal.environments;

import dev.ordeal.harness.target.Launch;
import java.util.ArrayList;
import java.util.List;

/** Lets root start a node's program as the user that {@link Launch#user} names. */
public final class OtherUser {
  private static final String SCRIPT =
      """
      user=$0 directory=$1; shift
      chmod o+x "$directory/.." && chown -R "$user:" "$directory" &&
        exec setpriv --reuid="$user" --regid="$(id -g "$user")" --init-groups "$@"
      """;

  private OtherUser() {}

  /**
   * Returns the command to run as root.
   *
   * @param directory the node's directory, which the user will own
   */
  public static List<String> command(Launch launch, String directory) {
    String user = launch.container().user();
    if (user.isEmpty()) {
      return launch.command();
    }
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, user, directory));
    command.addAll(launch.command());
    return command;
  }
}
