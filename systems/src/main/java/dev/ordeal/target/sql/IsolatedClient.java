package dev.ordeal.target.sql;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.sql.Connection;
import java.sql.SQLException;

/** Executes each operation in one transaction of a given isolation level. */
abstract class IsolatedClient extends BlockingClient<Connection> {
  final Database database;
  private final Isolation isolation;

  IsolatedClient(Database database, Isolation isolation) {
    this.database = database;
    this.isolation = isolation;
  }

  /** Executes the statements of an operation, and returns its result; the caller commits them. */
  abstract Object executeUncommitted(Connection connection, Operation operation) throws Exception;

  @Override
  protected Connection connect() throws SQLException {
    Connection connection = database.connectForChanges();
    connection.setTransactionIsolation(isolation.level());
    connection.setAutoCommit(false);
    return connection;
  }

  @Override
  protected Object execute(Connection connection, Operation operation) throws Exception {
    try {
      Object result = executeUncommitted(connection, operation);
      connection.commit();
      return result;
    } catch (SQLException | RefusedException e) {
      Exception meaning = e instanceof SQLException failure ? database.meaning(failure) : e;
      if (meaning instanceof RefusedException) {
        connection.rollback();
      }
      throw meaning;
    }
  }
}
