package dev.ordeal.simulator.linux;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Watches the first process of a container, and holds it when it is about to become the server. */
public final class EntryScript {
  /** Shells, and the programs with which a script changes its user. Any other is the server. */
  private static final Set<String> PROGRAMS =
      Set.of("sh", "bash", "dash", "busybox", "env", "gosu", "su-exec", "setpriv", "chroot");

  /** Linux's MAX_ARG_STRLEN. */
  private static final int LONGEST_WORD = 128 << 10;

  /** How the script starts its server. */
  public record Server(List<String> arguments, List<String> variables) {}

  private final HostKernel kernel;
  private Optional<Server> server = Optional.empty();
  private boolean usesNetwork;

  EntryScript(HostKernel kernel) {
    this.kernel = kernel;
  }

  void beforeExec(Call call, Executable program, long environment) {
    if (call.process().id() == kernel.firstProcess()
        && !PROGRAMS.contains(program.file().name.fileName())) {
      server =
          Optional.of(
              new Server(
                  words(call, program.arguments()).toList(),
                  words(call, environment)
                      .filter(each -> !each.startsWith("OLDPWD="))
                      .sorted()
                      .toList()));
      call.task().awaitUninterruptibly(() -> false, Deadline.NEVER);
    }
  }

  private static Stream<String> words(Call call, long array) {
    return LongStream.iterate(array, at -> at != 0, at -> at + Long.BYTES)
        .map(call.memory()::readLong)
        .takeWhile(word -> word != 0)
        .mapToObj(word -> call.memory().readText(word, LONGEST_WORD));
  }

  void usedNetwork() {
    usesNetwork = true;
  }

  /** Returns whether it has asked for another host, or has a port open to others. */
  public boolean usesNetwork() {
    return usesNetwork || !kernel.network().openPorts().isEmpty();
  }

  /** Returns the server, once the script is held and its other processes have ended. */
  public Optional<Server> server() {
    return server.filter(
        any -> kernel.processes().stream().filter(each -> !each.isEnded()).count() == 1);
  }
}
