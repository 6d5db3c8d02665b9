package org.example.h2;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Reads and writes rows. */
final class H2Client extends BlockingClient<Connection> {
  private final String url;

  H2Client(HostPort server, int writeDelayMillis) {
    url =
        "jdbc:h2:tcp://%s/./ordeal;DB_CLOSE_DELAY=-1;WRITE_DELAY=%d"
            .formatted(server, writeDelayMillis);
  }

  boolean createTable() throws SQLException {
    try (Connection connection = connect()) {
      update(connection, "CREATE TABLE IF NOT EXISTS registers(k VARCHAR PRIMARY KEY, v INT)");
      return true;
    }
  }

  @Override
  protected Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  @Override
  protected Object execute(Connection connection, Operation operation) throws Exception {
    String key = operation.key();
    return switch (operation.f()) {
      case "read" -> read(connection, key);
      case "write" -> {
        update(connection, "MERGE INTO registers VALUES (?, ?)", key, operation.value());
        yield operation.value();
      }
      default -> {
        if (!compareAndSet(connection, key, (List<?>) operation.value())) {
          throw RefusedException.casMismatch("another value");
        }
        yield operation.value();
      }
    };
  }

  private static boolean compareAndSet(Connection connection, String key, List<?> pair)
      throws SQLException {
    if (pair.get(0) == null) {
      String insert =
          "INSERT INTO registers SELECT ?, ? WHERE NOT EXISTS (SELECT 1 FROM registers WHERE k = ?)";
      return update(connection, insert, key, pair.get(1), key) == 1;
    }
    String replace = "UPDATE registers SET v = ? WHERE k = ? AND v = ?";
    return update(connection, replace, pair.get(1), key, pair.get(0)) == 1;
  }

  private static Object read(Connection connection, String key) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT v FROM registers WHERE k = ?")) {
      query.setString(1, key);
      ResultSet row = query.executeQuery();
      return row.next() ? row.getObject(1) : null;
    }
  }

  private static int update(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }
}
