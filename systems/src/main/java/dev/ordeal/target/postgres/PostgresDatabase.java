package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.target.sql.Database;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers as a client reaches them.
 *
 * @param readsOwnNode whether it reads from its own node, which may be a standby
 * @param schema where the tables are if the servers are the user's: then the primary is searched
 *     for, and the login comes from the variables of {@code psql}
 */
record PostgresDatabase(ClientView view, boolean readsOwnNode, Optional<String> schema)
    implements Database {
  private static final String CREATE =
      """
      CREATE TABLE IF NOT EXISTS registers(k TEXT PRIMARY KEY, v TEXT NOT NULL);
      CREATE TABLE IF NOT EXISTS accounts(
        bank TEXT, account TEXT, balance BIGINT NOT NULL, PRIMARY KEY (bank, account))
      """;

  @Override
  public Connection connectForChanges() throws SQLException {
    if (schema.isEmpty()) {
      return connect(view.nodes().get(0));
    }
    // Its own node first, so that both primaries of a split brain get writes.
    return primaryAmong(Stream.concat(Stream.of(view.node()), others()));
  }

  @Override
  public Connection connectForReads() throws SQLException {
    return readsOwnNode ? connect(view.node()) : connectForChanges();
  }

  @Override
  public Connection connectToOwnNode() throws SQLException {
    return connect(view.node());
  }

  /** Runs a command at the server from which it reads. */
  void maintain(String command) throws SQLException {
    try (Connection connection = connectForReads();
        Statement statement = connection.createStatement()) {
      statement.execute(command);
    }
  }

  private Stream<String> others() {
    return view.nodes().stream().filter(node -> !node.equals(view.node()));
  }

  private Connection connect(String node) throws SQLException {
    return connect(Stream.of(node), "any");
  }

  private Connection primaryAmong(Stream<String> nodes) throws SQLException {
    return connect(nodes, "primary");
  }

  private Connection connect(Stream<String> nodes, String role) throws SQLException {
    Map<String, String> variables = schema.isPresent() ? System.getenv() : Map.of();
    Properties login = new Properties();
    login.setProperty("user", variables.getOrDefault("PGUSER", "postgres"));
    if (variables.containsKey("PGPASSWORD")) {
      login.setProperty("password", variables.get("PGPASSWORD"));
    }
    String url =
        "jdbc:postgresql://%s/%s?connectTimeout=1&socketTimeout=5&targetServerType=%s&hostRecheckSeconds=0&%s"
            .formatted(
                nodes
                    .map(node -> view.address(node, PostgresTarget.SQL).toString())
                    .collect(Collectors.joining(",")),
                URLEncoder.encode(
                    variables.getOrDefault("PGDATABASE", "postgres"), StandardCharsets.UTF_8),
                role,
                schema.map(name -> "currentSchema=" + name).orElse("sslmode=disable"));
    try {
      return DriverManager.getConnection(url, login);
    } catch (SQLException e) {
      if (schema.isPresent() && String.valueOf(e.getSQLState()).matches("08004|28...|3D000")) {
        String error = e.getMessage() + "; check PGUSER, PGPASSWORD and PGDATABASE";
        // A missing database may still be created.
        throw new SQLException(
            e.getSQLState().equals("3D000") ? error : RefusedLogin.error(error), e);
      }
      throw e;
    }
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

  /** Returns whether the client's own node is a primary. */
  boolean isPrimary() throws SQLException {
    if (schema.isEmpty()) {
      return view.node().equals(view.nodes().get(0));
    }
    try (Connection node = connect(view.node());
        Statement statement = node.createStatement();
        ResultSet recovers = statement.executeQuery("SELECT pg_is_in_recovery()")) {
      return recovers.next() && !recovers.getBoolean(1);
    }
  }

  private boolean hasOtherPrimary() {
    try {
      primaryAmong(others()).close();
      return true;
    } catch (SQLException none) {
      return false;
    }
  }

  /** Creates the tables if the node is the primary, and returns whether it has them. */
  boolean hasTables() throws SQLException {
    boolean isPrimary = isPrimary();
    if (schema.isPresent() && isPrimary && view.nodes().size() > 1 && hasOtherPrimary()) {
      throw new SQLException("another node is a primary too");
    }
    String create =
        schema.map(name -> "CREATE SCHEMA IF NOT EXISTS " + name + ";").orElse("") + CREATE;
    try (Connection node = connect(view.node());
        Statement statement = node.createStatement()) {
      statement.execute(isPrimary ? create : "SELECT count(*) FROM registers, accounts");
      return true;
    }
  }
}
