package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The users or the groups of the container that the calling Java thread is in. */
public enum AccountFile {
  USERS("/etc/passwd"),
  GROUPS("/etc/group");

  private final String path;

  AccountFile(String path) {
    this.path = path;
  }

  public Optional<String> nameOf(int id) {
    return field(Integer.toUnsignedString(id), 0);
  }

  public Optional<String> homeOf(int id) {
    return field(Integer.toUnsignedString(id), Account.HOME);
  }

  public Optional<Integer> idOf(String name) {
    return field(name, Account.NUMBER).map(Integer::parseUnsignedInt);
  }

  private Optional<String> field(String nameOrId, int index) {
    try {
      return Account.rows(
              Struct.decode(Files.readAllBytes(Path.of(path))), Math.max(index, Account.NUMBER))
          .filter(row -> Account.isOf(row, nameOrId))
          .map(row -> row.get(index))
          .findFirst();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}
