package org.example.notes;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.world.World;
import dev.ordeal.junit.world.TestMethod;
import dev.ordeal.junit.world.TestSearch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.stream.Stream;

/** Prints the processor seconds of a seed, for the classes in the properties app and db. */
public class Measure {
  void test(World world) throws Exception {
    // By name, since an older checkout has no Postgres.
    var server = (Server) Class.forName(System.getProperty("db")).getMethod("server").invoke(null);
    var db = world.start("db", server);
    try (var connection = DriverManager.getConnection(db.url())) {
      connection.createStatement().execute("create table notes (id varchar(9))");
    }
    Class<?> main = Class.forName(System.getProperty("app"));
    var app = world.start("app", Server.program(main, db.url()).port(8080));
    if (!post(app.url(), "first")) {
      throw new AssertionError("the application does not work");
    }
    world.faults(app);
    Stream.of("a", "b", "c").forEach(id -> post(app.url(), id));
    world.heal();
    post(app.url(), "last");
  }

  private static boolean post(String url, String id) {
    try {
      var http = (HttpURLConnection) URI.create(url + "/" + id).toURL().openConnection();
      http.setConnectTimeout(10_000);
      http.setReadTimeout(10_000);
      http.setRequestMethod("POST");
      return http.getResponseCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  public static void main(String[] arguments) {
    int seeds = Integer.parseInt(arguments[0]);
    try (var simulator = new TrialSimulator()) {
      search(simulator, 2);
      long before = ticks();
      search(simulator, seeds);
      System.out.println((ticks() - before) / 100.0 / seeds);
    }
  }

  private static void search(TrialSimulator simulator, int seeds) {
    var test = TestMethod.of(Measure.class, "test");
    Trial named = Trial.named("notes").store(Path.of("runs"));
    Duration hour = Duration.ofHours(1);
    var request = new TestSearch.Request(test, named, 1, seeds, hour, hour, Long::toString);
    var outcome = new TestSearch(request, simulator, TrialListener.NONE).run();
    if (!outcome.passed()) {
      throw new AssertionError(outcome.words());
    }
  }

  /** Returns the processor time of this process and all below it, living or ended. */
  static long ticks() {
    var self = ProcessHandle.current();
    long sum = 0;
    for (var each : Stream.concat(Stream.of(self), self.descendants()).toList()) {
      String stat;
      try {
        stat = Files.readString(Path.of("/proc/" + each.pid() + "/stat"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      sum += Stream.of(fields).skip(11).limit(4).mapToLong(Long::parseLong).sum();
    }
    return sum;
  }
}
