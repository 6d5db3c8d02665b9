package org.example.applications;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

/** Writes an invoice with the next number every second, while it holds a lease of ten seconds. */
public final class Numberer {

  private Numberer() {}

  /**
   * Uses the database at a URL. With {@code fenced}, a write counts only from the lease's owner.
   */
  public static void main(String[] arguments) throws InterruptedException {
    String mine = "owner = '" + UUID.randomUUID() + "'";
    String fence = arguments[1].equals("fenced") ? " where " + mine : "";
    String take =
        "update lease set %s, ends = dateadd(second, 10, now()) where %1$s or ends < now()"
            .formatted(mine);
    while (true) {
      try (Connection db = DriverManager.getConnection(arguments[0]);
          Statement sql = db.createStatement()) {
        if (sql.executeUpdate(take) == 1) {
          sql.execute("insert into invoices select " + (last(sql) + 1) + " from lease" + fence);
        }
      } catch (SQLException e) {
        System.out.println("tries again later: " + e.getMessage());
      }
      Thread.sleep(1_000);
    }
  }

  private static int last(Statement sql) throws SQLException {
    try (ResultSet row = sql.executeQuery("select max(number) from invoices")) {
      row.next();
      return row.getInt(1);
    }
  }
}
