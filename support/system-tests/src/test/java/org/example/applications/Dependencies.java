package org.example.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import dev.ordeal.target.etcd.Etcd;
import dev.ordeal.target.mariadb.MariaDb;
import dev.ordeal.target.nats.Nats;
import dev.ordeal.target.postgres.Postgres;
import dev.ordeal.target.redis.Redis;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Correct clients of the machine's own servers. {@link ApplicationsTests} searches them. */
class Dependencies {
  private static List<String> sql(Service db, String sql) throws SQLException {
    int tenSeconds = db.url().contains("mariadb") ? 10_000 : 10;
    try (Connection connection =
            DriverManager.getConnection(db.url() + "&socketTimeout=" + tenSeconds);
        Statement statement = connection.createStatement()) {
      List<String> column = new ArrayList<>();
      if (statement.execute(sql)) {
        for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
          column.add(rows.getString(1));
        }
      }
      return column;
    }
  }

  void postgres(World world) throws SQLException {
    world.start("first", Server.command("sleep", "1d"));
    Service db = world.start("db", Postgres.server("max_connections=17"));
    assertThat(sql(db, "show max_connections")).containsExactly("17");
    keepsCommits(world, db);
  }

  void mariadb(World world) throws SQLException {
    Service db = world.start("db", MariaDb.server("--max-connections=17"));
    sql(db, "create user shop");
    sql(db, "create function most() returns int return @@max_connections");
    assertThat(sql(db, "select most()")).containsExactly("17");
    keepsCommits(world, db);
  }

  private static void keepsCommits(World world, Service db) throws SQLException {
    sql(db, "create table notes (id text)");
    world.faults(db);
    List<String> accepted = new ArrayList<>();
    for (String id : List.of("a", "b", "c")) {
      try {
        sql(db, "insert into notes values ('" + id + "')");
        accepted.add(id);
      } catch (SQLException unknown) {
        System.out.println(unknown);
      }
    }
    world.heal();
    db.powerOff();
    world.heal();
    assertThat(sql(db, "select id from notes")).containsAll(accepted);
  }

  void standby(World world) throws SQLException {
    Service db = world.start("db", 2, Postgres.server());
    sql(db.node(1), "create table notes as select 'a' as id");
    world.eventually(() -> assertThat(sql(db.node(2), "table notes")).containsExactly("a"));
    db.node(1).kill();
    Postgres.promote(db.node(2).url());
    assertThat(sql(db.node(2), "update notes set id = id || 'b' returning id"))
        .containsExactly("ab");
  }

  private static String increment(Service cache) throws IOException {
    URI url = URI.create(cache.url());
    try (Socket socket = new Socket(InetAddress.getAllByName(url.getHost())[0], url.getPort())) {
      socket.getOutputStream().write("INCR k\r\n".getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readNBytes(2), StandardCharsets.UTF_8);
    }
  }

  void redis(World world) throws Exception {
    Service cache = world.start("cache", Redis.server());
    assertThat(increment(cache)).isEqualTo(":1");
    world.faults("power,shutdown,vanish", cache);
    Thread.sleep(1000);
    world.heal();
    assertThat(increment(cache)).isEqualTo(":2");
  }

  void etcd(World world) throws IOException {
    try (InputStream answer =
        URI.create(world.start(Etcd.cluster(3)).url() + "/health").toURL().openStream()) {
      assertThat(answer).asString(StandardCharsets.UTF_8).contains("true");
    }
  }

  void nats(World world) throws Exception {
    var client = io.nats.client.Nats.connect(world.start(Nats.cluster(1)).url());
    var orders = client.subscribe("orders");
    client.publish("orders", new byte[] {7});
    assertThat(orders.nextMessage(1000).getData()).containsExactly(7);
  }

  void missing(World world) {
    world.start("x", Server.command("no-such-server").needing("no-such-server", "its-package"));
  }

  /** Locks a row at its first start, and never ends the transaction. */
  public static final class Locking {
    private Locking() {}

    public static void main(String[] url) throws Exception {
      try (Connection connection = DriverManager.getConnection(url[0]);
          Statement statement = connection.createStatement()) {
        if (statement.executeUpdate("delete from starts") > 0) {
          connection.setAutoCommit(false);
          statement.execute("update stock set n = 2");
        }
        Thread.sleep(Long.MAX_VALUE);
      }
    }
  }

  void vanished_client(World world) throws Exception {
    Service db = world.start("db", Postgres.server());
    sql(db, "create table starts as select 1; create table stock as select 1 as n");
    Service app = world.start("app", Server.program(Locking.class, db.url()));
    String unlocked = "select n from stock for update skip locked";
    world.eventually(() -> assertThat(sql(db, unlocked)).isEmpty());
    world.faults("vanish", app);
    Thread.sleep(1000);
    world.heal();
    Thread.sleep(1000);
    if (sql(db, "select 1 from pg_stat_activity where query like 'delete%'").size()
        == 1) { // It has started again.
      world.eventually(() -> assertThat(sql(db, unlocked)).containsExactly("1"));
    }
  }
}
