package dev.ordeal.target.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Executes single statements. */
final class Statements {
  private Statements() {}

  /** Executes a change with these values, and returns how many rows it changed. */
  static int update(Connection connection, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }

  /** Returns the text of a register, or null if it is new. */
  static String readRegister(Connection connection, String key) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT v FROM registers WHERE k = ?")) {
      query.setString(1, key);
      ResultSet row = query.executeQuery();
      return row.next() ? row.getString(1) : null;
    }
  }
}
