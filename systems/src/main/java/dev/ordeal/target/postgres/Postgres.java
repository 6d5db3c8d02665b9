package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.target.sql.Database;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The servers as a client reaches them.
 *
 * @param readsOwnNode whether it reads from its own node, which may be a standby
 */
record Postgres(ClientView view, boolean readsOwnNode) implements Database {
  private static final String CREATE =
      """
      CREATE TABLE IF NOT EXISTS registers(k TEXT PRIMARY KEY, v TEXT NOT NULL);
      CREATE TABLE IF NOT EXISTS accounts(
        bank TEXT, account TEXT, balance BIGINT NOT NULL, PRIMARY KEY (bank, account))
      """;

  private String primary() {
    return view.nodes().get(0);
  }

  @Override
  public Connection connectForChanges() throws SQLException {
    return connect(primary());
  }

  @Override
  public Connection connectForReads() throws SQLException {
    return connect(readsOwnNode ? view.node() : primary());
  }

  private Connection connect(String node) throws SQLException {
    HostPort server = view.address(node, PostgresTarget.SQL);
    return DriverManager.getConnection(
        "jdbc:postgresql://"
            + server
            + "/postgres?user=postgres&connectTimeout=1&socketTimeout=5&sslmode=disable");
  }

  @Override
  public String writeRegister() {
    return "INSERT INTO registers VALUES (?, ?) ON CONFLICT (k) DO UPDATE SET v = EXCLUDED.v";
  }

  @Override
  public String createRegister() {
    return "INSERT INTO registers VALUES (?, ?) ON CONFLICT DO NOTHING";
  }

  @Override
  public String appendToRegister() {
    return "INSERT INTO registers VALUES (?, ?)"
        + " ON CONFLICT (k) DO UPDATE SET v = registers.v || ',' || EXCLUDED.v";
  }

  @Override
  public String openAccount() {
    return "INSERT INTO accounts VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
  }

  /** Creates the tables if the node is the primary, and returns whether it has them. */
  boolean hasTables() throws SQLException {
    try (Connection node = connect(view.node());
        Statement statement = node.createStatement()) {
      statement.execute(
          view.node().equals(primary()) ? CREATE : "SELECT count(*) FROM registers, accounts");
      return true;
    }
  }
}
