import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** A web server that drains when it is stopped, and a connection pool with time-outs. */
class Web {
  static final boolean FIXED = !System.getenv().getOrDefault("FIXED", "").isEmpty();
  static final Answer NOT_FOUND = new Answer(404, "{\"error\":\"not found\"}");

  record Answer(int status, String json) {}

  interface Handler {
    Answer handle(String method, String[] path, String body) throws Exception;
  }

  static void serve(Handler handler) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(8000), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", exchange -> send(exchange, answerTo(exchange, handler)));
    server.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> server.stop(5)));
  }

  private static Answer answerTo(HttpExchange exchange, Handler handler) {
    try {
      var path = exchange.getRequestURI().getPath().substring(1).split("/");
      var body = new String(exchange.getRequestBody().readAllBytes());
      return handler.handle(exchange.getRequestMethod(), path, body);
    } catch (Exception e) {
      System.err.println(e);
      return new Answer(503, "{\"error\":\"unavailable\"}");
    }
  }

  private static void send(HttpExchange exchange, Answer answer) throws IOException {
    var bytes = answer.json().getBytes();
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** Returns a string from a JSON object, or the empty string if it has none of this name. */
  static String field(String json, String name) {
    var matcher = Pattern.compile("\"" + name + "\"\\s*:\\s*\"([^\"]*)\"").matcher(json);
    return matcher.find() ? matcher.group(1) : "";
  }

  static HikariDataSource pool() {
    var pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://db/postgres?user=postgres&socketTimeout=5&connectTimeout=3");
    pool.setMaximumPoolSize(5);
    pool.setConnectionTimeout(3000);
    pool.setValidationTimeout(1000);
    pool.setInitializationFailTimeout(-1);
    return pool;
  }

  static int update(Connection db, String sql, Object... values) throws SQLException {
    try (var statement = prepare(db, sql, values)) {
      return statement.executeUpdate();
    }
  }

  /** Returns the first column of each row. */
  static List<String> query(Connection db, String sql, Object... values) throws SQLException {
    try (var statement = prepare(db, sql, values);
        var rows = statement.executeQuery()) {
      var column = new ArrayList<String>();
      while (rows.next()) column.add(rows.getString(1));
      return column;
    }
  }

  private static PreparedStatement prepare(Connection db, String sql, Object[] values)
      throws SQLException {
    var statement = db.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
    return statement;
  }
}
