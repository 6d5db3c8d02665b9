import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.*;
import java.net.InetSocketAddress;
import java.sql.*;

public class Items {
  static final boolean FIXED = !System.getenv().getOrDefault("FIXED", "").isEmpty();

  public static void main(String[] a) throws Exception {
    HikariConfig cfg = new HikariConfig();
    cfg.setJdbcUrl("jdbc:mysql://db/shop?sslMode=DISABLED&connectTimeout=3000&socketTimeout=10000");
    cfg.setUsername("shop");
    cfg.setPassword("shop");
    cfg.setConnectionTimeout(4000);
    cfg.setInitializationFailTimeout(-1);
    HikariDataSource pool = new HikariDataSource(cfg);
    HttpServer s = HttpServer.create(new InetSocketAddress(8000), 0);
    s.setExecutor(java.util.concurrent.Executors.newFixedThreadPool(50));
    s.createContext(
        "/items/",
        x -> {
          String id = x.getRequestURI().getPath().substring(7), body = id;
          int code = 200;
          boolean write = x.getRequestMethod().equals("POST");
          try (Connection c = pool.getConnection();
              PreparedStatement p =
                  c.prepareStatement(
                      write
                          ? "REPLACE INTO items VALUES (?)"
                          : "SELECT id FROM items WHERE id = ?")) {
            p.setString(1, id);
            if (write) p.executeUpdate();
            else if (!p.executeQuery().next()) code = 404;
          } catch (SQLException e) {
            if (FIXED && e.getErrorCode() == 1290)
              pool.getHikariPoolMXBean().softEvictConnections();
            code = 500;
            body = e.toString();
            System.err.println(e);
          }
          x.sendResponseHeaders(code, body.getBytes().length);
          x.getResponseBody().write(body.getBytes());
          x.close();
        });
    s.start();
  }
}
