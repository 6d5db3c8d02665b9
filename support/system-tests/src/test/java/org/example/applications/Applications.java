package org.example.applications;

import static dev.ordeal.harness.target.Server.program;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.antithesis.sdk.Assert;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import dev.ordeal.target.h2.H2;
import dev.ordeal.target.zookeeper.ZooKeeperServers;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** The bodies of simulation tests, each for a broken application and for a mended one. */
final class Applications {

  void curator_5_6_0(World world) throws Exception {
    neverKeepsTwoLeaders(world, "5.6.0");
  }

  void curator_5_7_0(World world) throws Exception {
    neverKeepsTwoLeaders(world, "5.7.0");
  }

  private static void neverKeepsTwoLeaders(World world, String version) throws Exception {
    Service zk = world.start(ZooKeeperServers.ensemble(3));
    ClassPath curator =
        ClassPath.maven("org.apache.curator:curator-recipes:" + version)
            .withClassesOf(Contender.class);
    Service apps =
        world.start(
            "app",
            2,
            program(curator, Contender.class.getName(), zk.address()).port(Contender.PORT));

    world.faults(zk, apps);
    Thread.sleep(10_000);
    world.heal();

    Thread.sleep(30_000); // Sessions that are lost have ended by then.
    world.eventually(
        () -> assertTrue(leads(apps.node(1)) + leads(apps.node(2)) < 2, "two leaders"));
  }

  private static int leads(Service app) throws IOException {
    try (Socket socket = new Socket(app.name(), Contender.PORT)) {
      return socket.getInputStream().read();
    }
  }

  void trusting_numberer(World world) throws Exception {
    numbersEachInvoiceOnce(world, "trusting");
  }

  void fenced_numberer(World world) throws Exception {
    numbersEachInvoiceOnce(world, "fenced");
  }

  private static void numbersEachInvoiceOnce(World world, String how) throws Exception {
    Service db = world.start("db", H2.server("2.5.252"));
    try (Connection connection = DriverManager.getConnection(db.url());
        Statement sql = connection.createStatement()) {
      sql.execute(
          "create table lease (owner text, ends timestamp) as select '', date '2000-01-01'");
      sql.execute("create table invoices (number int)");
      Service workers = world.start("worker", 2, program(Numberer.class, db.url(), how));

      world.faults(workers);
      Thread.sleep(5_000);
      world.heal();

      Thread.sleep(15_000);
      try (ResultSet row =
          sql.executeQuery("select count(*), count(distinct number) from invoices")) {
        assertTrue(row.next() && row.getInt(1) > 5, "too few invoices");
        assertTrue(row.getInt(1) == row.getInt(2), "a number is used twice");
      }
    }
  }

  void asserts_in_its_body(World world) {
    String url = System.getProperty("shop.url");
    System.out.println("logs in with " + url.substring(url.indexOf('=') + 1));
    Assert.always(false, "reaches " + url, null);
    Assumptions.abort("too late");
  }

  void careless_stock(World world) throws Exception {
    sells(world, "careless");
  }

  void careful_stock(World world) throws Exception {
    sells(world, "careful");
  }

  private static void sells(World world, String how) throws Exception {
    Service db = world.start("db", H2.server("2.5.252"));
    try (Connection connection = DriverManager.getConnection(db.url());
        Statement sql = connection.createStatement()) {
      sql.execute("create table stock as select 3 as items");
    }
    ClassPath libraries =
        ClassPath.maven("com.antithesis:sdk:1.4.4", "com.h2database:h2:2.6.260")
            .withClassesOf(Stock.class);
    Service shops =
        world.start(
            "shop", 2, program(libraries, Stock.class.getName(), db.url(), how).port(Stock.PORT));

    world.faults(shops, db);
    for (int request = 0; request < 6; request++) {
      HttpURLConnection http =
          (HttpURLConnection)
              URI.create(shops.node(1 + request % 2).url()).toURL().openConnection();
      http.setConnectTimeout(1_000);
      http.setReadTimeout(1_000);
      try {
        http.getResponseCode();
      } catch (IOException unknown) {
        http.disconnect();
      }
    }
    world.heal();
  }

  void commits_of_h2(World world) throws SQLException {
    Service db = world.start("db", H2.server());
    Statement before = DriverManager.getConnection(db.url()).createStatement();
    before.execute("create table notes (id int); insert into notes values (7)");
    db.powerOff();
    world.heal();
    try (Connection again = DriverManager.getConnection(db.url())) {
      if (!again.createStatement().executeQuery("select * from notes").next()) {
        throw new AssertionError("the commit is lost");
      }
    }
  }

  void vanished_h2(World world) throws Exception {
    Service db = world.start("db", H2.server());
    Statement statement = DriverManager.getConnection(db.url()).createStatement();
    db.pause();
    FutureTask<Boolean> query = new FutureTask<>(() -> statement.execute("select 1"));
    new Thread(query).start();
    Thread.sleep(1000);
    db.powerOff();
    world.heal();
    assertThatThrownBy(() -> query.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(SQLException.class);
  }
}
