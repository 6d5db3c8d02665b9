import java.sql.Connection;
import java.sql.SQLException;

/** Takes subscriptions, and shows how many invoices each has. */
class Api extends Web {
  void main() throws Exception {
    var pool = pool();
    serve((method, path, body) -> {
      if (!path[0].equals("subscriptions")) return NOT_FOUND;
      try (var db = pool.getConnection()) {
        return method.equals("POST") ? subscribe(db, field(body, "plan")) : show(db, path[1]);
      }
    });
  }

  Answer subscribe(Connection db, String plan) throws SQLException {
    var id = query(db, "INSERT INTO subscriptions (plan) VALUES (?) RETURNING id", plan).getFirst();
    return new Answer(201, "{\"id\":%s}".formatted(id));
  }

  Answer show(Connection db, String id) throws SQLException {
    var sql =
        "SELECT (SELECT count(*) FROM invoices WHERE subscription = id)"
            + " FROM subscriptions WHERE id = ?";
    var found = query(db, sql, Integer.parseInt(id));
    if (found.isEmpty()) return NOT_FOUND;
    return new Answer(200, "{\"id\":%s,\"invoices\":%s}".formatted(id, found.getFirst()));
  }
}
