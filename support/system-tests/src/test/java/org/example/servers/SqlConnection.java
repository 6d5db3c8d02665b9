package org.example.servers;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Keeps the set in a table, which it creates. */
public final class SqlConnection implements Server.Connection {
  private final Connection connection;

  /** Takes over a connection. */
  public SqlConnection(Connection connection) throws SQLException {
    this.connection = connection;
    try (ResultSet tables = connection.getMetaData().getTables(null, null, "ITEMS", null)) {
      if (!tables.next()) {
        update("CREATE TABLE items(n BIGINT PRIMARY KEY)");
      }
    }
  }

  private void update(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  @Override
  public void add(long number) throws SQLException {
    update("INSERT INTO items VALUES (" + number + ")");
  }

  @Override
  public List<Long> read() throws SQLException {
    List<Long> numbers = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT n FROM items")) {
      while (rows.next()) {
        numbers.add(rows.getLong(1));
      }
    }
    return numbers;
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      // Its server is gone.
    }
  }
}
