package dev.ordeal.target.sql;

import dev.ordeal.harness.target.SqlTransactions;
import dev.ordeal.history.Operation;
import java.sql.Connection;
import java.util.concurrent.Callable;

/** Executes the steps of an operation {@code txn} in one transaction. */
final class SqlTransactionClient extends IsolatedClient {
  private final SqlTransactions transactions;

  /** Creates a client, which connects at the first operation. */
  SqlTransactionClient(
      Database database, Callable<Connection> server, Isolation isolation, String workload) {
    super(database, server, isolation);
    this.transactions =
        new SqlTransactions(
            workload,
            Statements::readRegister,
            (connection, row, text) ->
                Statements.update(connection, database.writeRegister(), row, text),
            (connection, row, text) ->
                Statements.update(connection, database.appendToRegister(), row, text));
  }

  @Override
  Object executeUncommitted(Connection connection, Operation operation) throws Exception {
    return transactions.execute(connection, operation);
  }
}
