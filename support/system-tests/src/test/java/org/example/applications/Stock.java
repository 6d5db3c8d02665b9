package org.example.applications;

import com.antithesis.sdk.Assert;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Takes one of three items for each request. It counts them first, and takes one in a second step.
 */
public final class Stock {
  static final int PORT = 8080;

  private Stock() {}

  /** Serves HTTP with the database at a URL. With {@code careful}, it takes none that is gone. */
  public static void main(String[] arguments) throws Exception {
    String url = arguments[0];
    String guard = arguments[1].equals("careful") ? " where items > 0" : "";
    HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
    server.createContext(
        "/",
        exchange -> {
          int status;
          try (Connection db = DriverManager.getConnection(url);
              Statement sql = db.createStatement()) {
            int items = items(sql);
            Assert.sometimes(items == 0, "the stock runs out", null);
            Assert.sometimes(items > 3, "the stock grows", null);
            status =
                items > 0 && sql.executeUpdate("update stock set items = items - 1" + guard) == 1
                    ? 200
                    : 404;
            Assert.always(items(sql) >= 0, "the stock is never negative", null);
          } catch (SQLException e) {
            status = 503;
          }
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
  }

  private static int items(Statement sql) throws SQLException {
    try (ResultSet row = sql.executeQuery("select items from stock")) {
      row.next();
      return row.getInt(1);
    }
  }
}
