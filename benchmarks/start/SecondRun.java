package org.example.start;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.world.World;
import dev.ordeal.harness.world.run.TestMethod;
import dev.ordeal.harness.world.run.TestSearch;
import dev.ordeal.target.h2.H2;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.time.Duration;

/** A small simulation test. Each run ends by adding a byte to the file in the property runs. */
public class SecondRun {
  void test(World world) throws Exception {
    var db = world.start("db", H2.server());
    try (var connection = DriverManager.getConnection(db.url())) {
      connection.createStatement().execute("create table notes (id int)");
      connection.createStatement().execute("insert into notes values (1)");
    }
    Files.write(Path.of(System.getProperty("runs")), new byte[1], StandardOpenOption.APPEND);
  }

  public static void main(String[] arguments) {
    var test = TestMethod.of(SecondRun.class, "test");
    Trial named = Trial.named("start").store(Path.of(arguments[0]));
    Duration hour = Duration.ofHours(1);
    var request = new TestSearch.Request(test, named, 1, 100, hour, hour, Long::toString);
    try (var simulator = new TrialSimulator()) {
      System.out.println(new TestSearch(request, simulator, TrialListener.NONE).run().words());
    }
  }
}
