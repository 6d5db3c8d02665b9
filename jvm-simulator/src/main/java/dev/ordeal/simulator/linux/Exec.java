package dev.ordeal.simulator.linux;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command to run beside a program, as with {@code docker exec}. Its input is empty.
 *
 * @param environment added to the program's variables
 * @param user empty for the user as whom the program was started
 * @param folder empty for the folder in which the program was started
 */
public record Exec(
    List<String> command,
    Map<String, String> environment,
    Optional<String> user,
    Optional<String> folder) {
  /** Refuses an empty command. */
  public Exec {
    command = List.copyOf(command);
    if (command.isEmpty()) {
      throw new IllegalArgumentException("a command begins with the name of a program");
    }
  }

  /** Has the program's variables, user and folder. */
  public Exec(List<String> command) {
    this(command, Map.of(), Optional.empty(), Optional.empty());
  }
}
