import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * One node of a cluster runs the billing task each second. Another takes it over after ten seconds
 * without a heartbeat.
 */
class Scheduler extends Web {
  static final String CLAIM =
      "UPDATE task SET owner = ?, seen = now()"
          + " WHERE owner = ? OR seen < now() - interval '10 seconds'";
  static final String UNBILLED =
      "SELECT id FROM subscriptions WHERE NOT billed ORDER BY id LIMIT 20";

  final String me = UUID.randomUUID().toString();
  final DataSource pool = pool();
  volatile boolean running;

  void main() throws InterruptedException {
    Thread.ofVirtual().start(this::sendHeartbeats);
    while (true) {
      Thread.sleep(1000 - System.currentTimeMillis() % 1000);
      if (running) bill();
    }
  }

  void sendHeartbeats() {
    while (true) {
      try (var db = pool.getConnection()) {
        boolean mine = update(db, CLAIM, me, me) == 1;
        if (mine && !running) System.out.println("the task starts here");
        if (mine || FIXED) running = mine;
      } catch (SQLException e) {
        System.err.println(e);
      }
      try {
        Thread.sleep(2000);
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  void bill() throws InterruptedException {
    try (var db = pool.getConnection()) {
      db.setAutoCommit(false);
      if (FIXED && query(db, "SELECT 1 FROM task WHERE owner = ? FOR SHARE", me).isEmpty()) return;
      for (var id : query(db, UNBILLED)) {
        Thread.sleep(30); // This stands for working out the invoice.
        update(db, "INSERT INTO invoices VALUES (?::int, ?)", id, me);
        update(db, "UPDATE subscriptions SET billed = true WHERE id = ?::int", id);
      }
      db.commit();
    } catch (SQLException e) {
      System.err.println(e);
    }
  }
}
