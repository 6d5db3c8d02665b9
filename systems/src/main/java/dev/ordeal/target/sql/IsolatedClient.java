package dev.ordeal.target.sql;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.SqlTransactions;
import dev.ordeal.history.Operation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** Executes each operation in one transaction of a given isolation level. */
abstract class IsolatedClient extends BlockingClient<Connection> {
  final Database database;
  private final Callable<Connection> server;
  private final Isolation isolation;

  IsolatedClient(Database database, Callable<Connection> server, Isolation isolation) {
    this.database = database;
    this.server = server;
    this.isolation = isolation;
  }

  /** Executes the statements of an operation, and returns its result; the caller commits them. */
  abstract Object executeUncommitted(Connection connection, Operation operation) throws Exception;

  @Override
  protected Connection connect() throws Exception {
    Connection connection = server.call();
    connection.setTransactionIsolation(isolation.level());
    connection.setAutoCommit(false);
    return connection;
  }

  @Override
  protected Object execute(Connection connection, Operation operation) throws Exception {
    try {
      return SqlTransactions.commit(connection, () -> executeUncommitted(connection, operation));
    } catch (SQLException e) {
      throw database.meaning(e);
    }
  }
}
