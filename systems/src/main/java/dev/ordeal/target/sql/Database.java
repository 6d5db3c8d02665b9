package dev.ordeal.target.sql;

import dev.ordeal.workload.Client;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.TransactionWorkloads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * A database as a client sees it. It has the tables {@code registers(k, v)} and {@code
 * accounts(bank, account, balance)}, each with a primary key.
 */
public interface Database {

  /** Connects to the server that executes changes. */
  Connection connectForChanges() throws SQLException;

  /** Connects to the server that answers reads. */
  default Connection connectForReads() throws SQLException {
    return connectForChanges();
  }

  /** Connects to the client's own node, whatever its role. */
  default Connection connectToOwnNode() throws SQLException {
    return connectForReads();
  }

  /** Asks the server that answers reads for its version. */
  default String version() throws SQLException {
    try (Connection connection = connectForReads()) {
      return connection.getMetaData().getDatabaseProductVersion();
    }
  }

  /** Returns the statement that writes the register ?1 with the value ?2, new or not. */
  String writeRegister();

  /** Returns the statement that writes the register ?1 with the value ?2 if it is new. */
  String createRegister();

  /** Returns the statement that adds a comma and ?2 to the text of the register ?1, new or not. */
  String appendToRegister();

  /** Returns the statement that opens the account ?2 of the bank ?1 with ?3 if it is new. */
  String openAccount();

  /**
   * Returns the client that executes a workload.
   *
   * @param isolation of its transactions, if the workload has any
   */
  default Client client(String workload, Isolation isolation) {
    if (TransactionWorkloads.contains(workload)) {
      return new SqlTransactionClient(this, this::connectForChanges, isolation, workload);
    }
    return workload.equals("bank") ? new BankClient(this, isolation) : new SqlRegisterClient(this);
  }

  /** Returns a client for transactions at the server that answers reads. */
  default Client readOnlyTransactions(String workload, Isolation isolation) {
    return new SqlTransactionClient(this, this::connectForReads, isolation, workload);
  }

  /**
   * Returns what a client must throw for an error: a {@link RefusedException} if the server has
   * surely rolled the transaction back.
   */
  default Exception meaning(SQLException e) {
    // Serialization failure, deadlock and read-only transaction. Not their whole classes: 40003 and
    // MariaDB's 25S03 say that the outcome is unknown.
    return Set.of("40001", "40P01", "25006").contains(String.valueOf(e.getSQLState()))
        ? new RefusedException("refused: " + e.getMessage())
        : e;
  }
}
