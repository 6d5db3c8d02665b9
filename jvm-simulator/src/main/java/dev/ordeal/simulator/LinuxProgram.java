package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.Command;
import dev.ordeal.simulator.linux.Tracing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Linux program for a {@link Host}. It starts in the folder of the host's disk, and all its
 * processes end with the first one.
 *
 * @param command the program and its arguments; a name without a slash is looked up in the {@code
 *     PATH} of {@code environment}
 * @param environment its variables, besides a few fixed ones; it inherits none
 * @param log receives its standard output and error
 */
public record LinuxProgram(List<String> command, Map<String, String> environment, Path log) {
  /** The path under which it sees the folder of its host. */
  public static final Path HOME = Path.of(Command.HOME);

  /** Copies the collections. */
  public LinuxProgram {
    command = List.copyOf(command);
    environment = Map.copyOf(environment);
    if (command.isEmpty()) {
      throw new IllegalArgumentException("a command begins with the name of a program");
    }
  }

  /**
   * Returns why this machine cannot simulate Linux programs; empty if it can. Only a JVM that can
   * simulate finds out whether tracing is permitted.
   */
  public static Optional<String> unsupported() {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch");
    if (!system.equals("Linux") || Architecture.current().isEmpty()) {
      return Optional.of(
          "native programs can be simulated only by Linux on x86-64 or arm64, not by %s on %s"
              .formatted(system, processor));
    }
    return Simulation.isAvailable()
        ? Tracing.obstacle().map(why -> "this machine cannot trace programs (" + why + ")")
        : Optional.empty();
  }
}
