package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.ErrorLines;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Runs the {@code post_start} commands of one container. If it ends during one, the next start
 * repeats that.
 */
final class StartHooks {
  private final Host host;
  private final List<Exec> hooks;
  private int done;
  private Optional<Execution> last = Optional.empty();
  private Optional<String> failure = Optional.empty();

  StartHooks(Host host, NodeCommand command) {
    this.host = host;
    hooks = command.container().map(ContainerSpec::startHooks).orElse(List.of());
  }

  /** Goes on with the hooks that are left. */
  void run() {
    if (!areDone() && failure.isEmpty() && host.isRunning()) {
      last = Optional.of(new LinuxHost(host).exec(hooks.get(done), this::ended));
    }
  }

  private void ended(int code) {
    Execution hook = last.orElseThrow();
    if (hook.exitCode().isEmpty() || hook.endedWithProgram()) {
      return;
    }
    if (code == 0) {
      done++;
      run();
      return;
    }
    Optional<String> lastLine =
        ErrorLines.lastWords(
            new String(hook.transcript(), StandardCharsets.UTF_8).lines().toList());
    failure =
        Optional.of(
            "a post_start command of %s ended with exit code %s%s"
                .formatted(host.name(), code, lastLine.map(": "::concat).orElse("")));
    new LinuxHost(host).note(failure.get());
  }

  boolean areDone() {
    return done == hooks.size();
  }

  Optional<String> failure() {
    return failure;
  }
}
