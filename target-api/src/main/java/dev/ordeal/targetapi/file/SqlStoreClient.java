package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.harness.target.SqlTransactions;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Executes the statements of an {@link SqlApi}, each operation in a transaction of its own. */
final class SqlStoreClient extends TemplateClient<Connection> {
  /** The class of the SQL states for a violated constraint, such as a duplicate key. */
  private static final String VIOLATED = "23";

  private static final String UNAUTHORIZED = "28";

  private final SqlApi api;
  private final HostPort node;
  private final Supplier<Map<String, Object>> kept;
  private final SqlTransactions transactions;

  SqlStoreClient(
      SqlApi api,
      boolean numbers,
      HostPort node,
      String workload,
      Supplier<Map<String, Object>> kept) {
    super(numbers);
    this.api = api;
    this.node = node;
    this.kept = kept;
    this.transactions = new SqlTransactions(workload, this::read, this::write, this::append);
  }

  @Override
  protected Connection connect() throws SQLException {
    try {
      return api.driver().connect(node, kept.get());
    } catch (SQLException e) {
      boolean refused = String.valueOf(e.getSQLState()).startsWith(UNAUTHORIZED);
      throw new SQLException(
          refused ? RefusedLogin.error(words(e)) : LoginErrors.marked(words(e)), e);
    }
  }

  @Override
  protected Object execute(Connection connection, Operation operation) throws Exception {
    try {
      boolean isSingle = !operation.f().equals("txn");
      if (api.isolation().isPresent() && connection.getAutoCommit() != isSingle) {
        connection.setTransactionIsolation(api.isolation().get().jdbc());
        connection.setAutoCommit(isSingle);
      }
      return isSingle
          ? super.execute(connection, operation)
          : SqlTransactions.commit(connection, () -> transactions.execute(connection, operation));
    } catch (SQLException e) {
      String words = words(e);
      exchange.answered(words);
      if (api.isFailure(e)) {
        throw new RefusedException("refused: " + words);
      }
      throw new SQLException(words, e);
    }
  }

  private static String words(SQLException e) {
    String code = e.getErrorCode() == 0 ? "" : ", code " + e.getErrorCode();
    return Exchange.shortened("SQL state " + e.getSQLState() + code + ": " + e.getMessage());
  }

  @Override
  void setUp(Connection connection) throws SQLException {
    for (String sql : api.setup()) {
      exchange.asked(sql);
      try (Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
    }
  }

  @Override
  protected String read(Connection connection, String key) throws SQLException {
    return select(connection, RegisterCall.READ, key);
  }

  @Override
  protected String readLocal(Connection connection, String key) throws SQLException {
    return select(connection, RegisterCall.READ_LOCAL, key);
  }

  private String select(Connection connection, RegisterCall call, String key) throws SQLException {
    try (PreparedStatement query =
            prepare(connection, api.calls().get(call), Map.of(RegisterCall.KEY, key));
        ResultSet rows = query.executeQuery()) {
      if (!rows.next()) {
        exchange.answered("no row");
        return null;
      }
      String text = rows.getString(1);
      if (rows.next()) {
        throw new SQLException("the query returns several rows");
      }
      exchange.answered(String.valueOf(text));
      return text;
    }
  }

  @Override
  protected void write(Connection connection, String key, String text) throws SQLException {
    change(connection, RegisterCall.WRITE, values(key, null, text));
  }

  private void append(Connection connection, String key, String text) throws SQLException {
    change(connection, api.append().orElseThrow(), values(key, null, text));
  }

  @Override
  protected void deleteKey(Connection connection, String key) throws SQLException {
    change(connection, RegisterCall.DELETE, Map.of(RegisterCall.KEY, key));
  }

  @Override
  protected boolean compareAndSet(Connection connection, String key, String expected, String text)
      throws SQLException {
    RegisterCall call = expected == null ? RegisterCall.CREATE : RegisterCall.CAS;
    int rows;
    try {
      rows = change(connection, call, values(key, expected, text));
    } catch (SQLException e) {
      if (call == RegisterCall.CREATE && String.valueOf(e.getSQLState()).startsWith(VIOLATED)) {
        exchange.answered(words(e));
        return false;
      }
      throw e;
    }
    if (rows != 0 && rows != 1) {
      throw new SQLException("the statement changed " + rows + " rows instead of one or none");
    }
    return rows == 1;
  }

  private int change(Connection connection, RegisterCall call, Map<String, Object> values)
      throws SQLException {
    return change(connection, api.calls().get(call), values);
  }

  private int change(Connection connection, Template template, Map<String, Object> values)
      throws SQLException {
    try (PreparedStatement statement = prepare(connection, template, values)) {
      int rows = statement.executeUpdate();
      exchange.answered("changed rows: " + rows);
      return rows;
    }
  }

  private PreparedStatement prepare(
      Connection connection, Template template, Map<String, Object> values) throws SQLException {

    String sql = template.fill(each -> "?");
    List<Object> bound = template.placeholders().stream().map(each -> each.in(values)).toList();
    exchange.asked(sql + " with " + bound);
    PreparedStatement statement = connection.prepareStatement(sql);
    try {
      for (int i = 0; i < bound.size(); i++) {
        statement.setObject(i + 1, bound.get(i));
      }
      return statement;
    } catch (SQLException e) {
      statement.close();
      throw e;
    }
  }
}
