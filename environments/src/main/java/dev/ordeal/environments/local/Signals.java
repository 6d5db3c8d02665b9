package dev.ordeal.environments.local;

import dev.ordeal.targetapi.installed.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Sends signals that Java cannot send, with the shell's {@code kill}. */
final class Signals {
  private static final long PATIENCE_SECONDS = 5;

  private Signals() {}

  /**
   * Sends a signal to these processes. The caller must check the effect, since a process may be
   * gone.
   *
   * @param signal its name without SIG: {@code STOP}, {@code CONT}
   * @throws IOException if the shell cannot be run, or hangs
   */
  static void send(String signal, Collection<Long> pids) throws IOException {
    if (pids.isEmpty()) {
      return;
    }
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\"", signal));
    pids.forEach(pid -> command.add(Long.toString(pid)));
    // The exit code is ignored, since a process may have ended already.
    CommandResult.of(new ProcessBuilder(command), Duration.ofSeconds(PATIENCE_SECONDS));
  }
}
