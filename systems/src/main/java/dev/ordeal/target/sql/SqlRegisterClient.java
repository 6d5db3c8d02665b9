package dev.ordeal.target.sql;

import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.history.Operation;
import java.sql.Connection;
import java.sql.SQLException;

/** Reads and writes registers, each a row with a text. */
final class SqlRegisterClient extends JsonRegisterClient<SqlRegisterClient.Connections> {
  private final Database database;

  /** Creates a client, which connects at the first operation. */
  SqlRegisterClient(Database database) {
    this.database = database;
  }

  /** A connection for changes, and one for reads. */
  record Connections(Connection changes, Connection reads) implements AutoCloseable {
    @Override
    public void close() throws SQLException {
      try (changes;
          reads) {
        // Both are closed, even if one fails.
      }
    }
  }

  @Override
  protected Connections connect() throws SQLException {
    return new Connections(database.connectForChanges(), database.connectForReads());
  }

  @Override
  protected Object execute(Connections connections, Operation operation) throws Exception {
    try {
      return super.execute(connections, operation);
    } catch (SQLException e) {
      throw database.meaning(e);
    }
  }

  @Override
  protected String read(Connections connections, String key) throws SQLException {
    return Statements.readRegister(connections.reads(), key);
  }

  @Override
  protected String readLocal(Connections connections, String key) throws SQLException {
    try (Connection own = database.connectToOwnNode()) {
      return Statements.readRegister(own, key);
    }
  }

  @Override
  protected void write(Connections connections, String key, String text) throws SQLException {
    Statements.update(connections.changes(), database.writeRegister(), key, text);
  }

  @Override
  protected void deleteKey(Connections connections, String key) throws SQLException {
    Statements.update(connections.changes(), "DELETE FROM registers WHERE k = ?", key);
  }

  @Override
  protected boolean storesEmptyText() {
    return true;
  }

  @Override
  protected boolean compareAndSet(Connections connections, String key, String expected, String text)
      throws SQLException {
    Connection changes = connections.changes();
    int rows =
        expected == null
            ? Statements.update(changes, database.createRegister(), key, text)
            : Statements.update(
                changes, "UPDATE registers SET v = ? WHERE k = ? AND v = ?", text, key, expected);
    return rows == 1;
  }
}
