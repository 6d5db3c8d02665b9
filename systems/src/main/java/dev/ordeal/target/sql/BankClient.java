package dev.ordeal.target.sql;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.BankWorkload;
import dev.ordeal.workload.RefusedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Transfers money as many programs do: a transaction reads both balances, computes the new ones and
 * writes them. Each account is a row.
 */
final class BankClient extends IsolatedClient {

  /** Creates a client, which connects at the first operation. */
  BankClient(Database database, Isolation isolation) {
    super(database, database::connectForChanges, isolation);
  }

  @Override
  Object executeUncommitted(Connection connection, Operation operation) throws Exception {
    String bank = operation.key();
    Map<String, Long> balances = balances(connection, bank);
    if (!operation.f().equals("transfer")) {
      return balances;
    }
    transfer(connection, bank, balances, (List<?>) operation.value());
    return operation.value();
  }

  /** Returns all balances; opens the accounts of a new bank first, in a transaction of its own. */
  private Map<String, Long> balances(Connection connection, String bank) throws SQLException {
    Map<String, Long> balances = read(connection, bank);
    if (!balances.isEmpty()) {
      return balances;
    }
    for (String account : BankWorkload.ACCOUNTS) {
      Statements.update(connection, database.openAccount(), bank, account, BankWorkload.BALANCE);
    }
    connection.commit();
    return read(connection, bank);
  }

  private static Map<String, Long> read(Connection connection, String bank) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT account, balance FROM accounts WHERE bank = ?")) {
      query.setString(1, bank);
      ResultSet rows = query.executeQuery();
      Map<String, Long> balances = new TreeMap<>();
      while (rows.next()) {
        balances.put(rows.getString(1), rows.getLong(2));
      }
      return balances;
    }
  }

  private static void transfer(
      Connection connection, String bank, Map<String, Long> balances, List<?> transfer)
      throws SQLException, RefusedException {
    long amount = (Long) transfer.get(2);
    String from = (String) transfer.get(0);
    String to = (String) transfer.get(1);
    if (balances.get(from) < amount) {
      throw new RefusedException("refused: insufficient funds");
    }
    String set = "UPDATE accounts SET balance = ? WHERE bank = ? AND account = ?";
    Statements.update(connection, set, balances.get(from) - amount, bank, from);
    Statements.update(connection, set, balances.get(to) + amount, bank, to);
  }
}
