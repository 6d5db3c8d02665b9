package org.example.notes;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;

/** Stores the path of each request, with JDBC and a pool. */
public class JdbcNotes {
  public static void main(String[] url) throws IOException {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(url[0]);
    pool.setMaximumPoolSize(4);
    var server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange;
              var connection = pool.getConnection();
              var insert = connection.prepareStatement("insert into notes values (?)")) {
            insert.setString(1, exchange.getRequestURI().getPath().substring(1));
            insert.execute();
            exchange.sendResponseHeaders(200, -1);
          } catch (SQLException e) {
            throw new IOException(e);
          }
        });
    server.start();
  }
}
