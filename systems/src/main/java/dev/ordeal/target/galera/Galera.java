package dev.ordeal.target.galera;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.target.sql.Database;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * One node as a client reaches it.
 *
 * @param waits whether its reads wait until the node has applied earlier writes
 * @param database holds the tables
 * @param password of root
 */
record Galera(ClientView view, boolean waits, String database, String password)
    implements Database {
  private static final int NOT_PREPARED = 1047;

  /** The collation keeps texts apart that differ in case or in blanks at the end. */
  private static final String[] CREATE = {
    "CREATE DATABASE IF NOT EXISTS %s CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin",
    "CREATE TABLE IF NOT EXISTS %s.registers(k VARCHAR(100) PRIMARY KEY, v LONGTEXT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS %s.accounts(bank VARCHAR(100), account VARCHAR(100),"
        + " balance BIGINT NOT NULL, PRIMARY KEY (bank, account))"
  };

  /** A node that Ordeal has started. */
  Galera(ClientView view, boolean waits) {
    this(view, waits, "ordeal", "");
  }

  private Connection connect(String current) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://"
            + view.address(GaleraTarget.SQL)
            + "/"
            + current
            + "?sslMode=disable&connectTimeout=1000&socketTimeout=5000",
        "root",
        password);
  }

  @Override
  public Connection connectForChanges() throws SQLException {
    Connection connection = connect(database);
    if (waits) {
      execute(connection, "SET SESSION wsrep_sync_wait = 7");
    }
    return connection;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public String writeRegister() {
    return "INSERT INTO registers VALUES (?, ?) ON DUPLICATE KEY UPDATE v = VALUES(v)";
  }

  @Override
  public String createRegister() {
    return "INSERT IGNORE INTO registers VALUES (?, ?)";
  }

  @Override
  public String appendToRegister() {
    return "INSERT INTO registers VALUES (?, ?)"
        + " ON DUPLICATE KEY UPDATE v = CONCAT(v, ',', VALUES(v))";
  }

  @Override
  public String openAccount() {
    return "INSERT IGNORE INTO accounts VALUES (?, ?, ?)";
  }

  @Override
  public Exception meaning(SQLException e) {
    return e.getErrorCode() == NOT_PREPARED
        ? new RefusedException("refused: " + e.getMessage())
        : Database.super.meaning(e);
  }

  /** Returns whether the node is in touch with a majority, and creates the tables. */
  boolean isReady() throws SQLException, IOException {
    try (Connection connection = connect("");
        Statement statement = connection.createStatement()) {
      ResultSet state = statement.executeQuery("SHOW STATUS LIKE 'wsrep_local_state_comment'");
      String comment = state.next() ? state.getString(2) : "without Galera";
      if (!comment.equals("Synced")) {
        throw new IOException("it is " + comment);
      }
      for (String table : CREATE) {
        statement.execute(table.formatted(database));
      }
      return true;
    }
  }
}
