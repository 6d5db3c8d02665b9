package org.example.notes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.dockerjava.api.model.Statistics;
import dev.ordeal.harness.junit.SimulationTest;
import java.sql.SQLException;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.shaded.com.github.dockerjava.core.InvocationBuilder.AsyncResultCallback;
import org.testcontainers.utility.DockerImageName;

/** Prints the processor seconds of one test on Docker and in the simulation. */
@Testcontainers
public class ContainerNotes {
  private static final int PLAIN_RUNS = 5;
  private static final int FEW = 2;
  private static final int MORE = 10;

  @Container
  final PostgreSQLContainer<?> db =
      new PostgreSQLContainer<>(
          DockerImageName.parse(System.getProperty("image")).asCompatibleSubstituteFor("postgres"));

  @Test
  void first_on_docker() throws SQLException {
    later_on_docker();
  }

  @RepeatedTest(PLAIN_RUNS)
  void later_on_docker() throws SQLException {
    writeAndRead();
    // The engine reads this from the control group, which also counts processes that have ended.
    Meter.containerNanos +=
        db.getDockerClient()
            .statsCmd(db.getContainerId())
            .withNoStream(true)
            .exec(new AsyncResultCallback<Statistics>())
            .awaitResult()
            .getCpuStats()
            .getCpuUsage()
            .getTotalUsage();
  }

  @SimulationTest(seeds = FEW, budget = "1h")
  void first_simulated() throws SQLException {
    writeAndRead();
  }

  @SimulationTest(seeds = FEW, budget = "1h")
  void short_search() throws SQLException {
    writeAndRead();
  }

  @SimulationTest(seeds = FEW + MORE, budget = "1h")
  void long_search() throws SQLException {
    writeAndRead();
  }

  private void writeAndRead() throws SQLException {
    try (var connection = db.createConnection("");
        var sql = connection.createStatement()) {
      sql.execute("create table notes (id int primary key)");
      for (int id = 0; id < 10; id++) {
        sql.execute("insert into notes values (" + id + ")");
      }
      var count = sql.executeQuery("select count(*) from notes");
      count.next();
      assertEquals(10, count.getInt(1));
    }
  }

  public static void main(String[] arguments) {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    Stream.of(
                            "first_on_docker",
                            "later_on_docker",
                            "first_simulated",
                            "short_search",
                            "long_search")
                        .map(name -> DiscoverySelectors.selectMethod(ContainerNotes.class, name))
                        .toList())
                .build(),
            new Meter());
  }

  /** Charges each method with all that was used since the one before it ended. */
  private static final class Meter implements TestExecutionListener {
    private static long containerNanos;
    private long ticks;
    private long ticksOfLast;
    private int runs;

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
      String words = entry.getKeyValuePairs().get("simulation");
      if (words != null) {
        runs = Integer.parseInt(words.replaceFirst("(?s)^Passed (\\d+) .*", "$1"));
      }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      if (result.getThrowable().isPresent()) {
        result.getThrowable().get().printStackTrace();
        System.exit(1);
      }
      if (!test.getDisplayName().endsWith("()")) {
        runs += test.isTest() ? 1 : 0;
        return;
      }
      long now = Measure.ticks();
      int count = Math.max(1, runs);
      double container = containerNanos / 1e9 / count;
      System.out.printf(
          Locale.ROOT,
          "%-18s %6.2f s a run, of which %.2f s in a real container; mean of %d%n",
          test.getDisplayName(),
          (now - ticks) / 100.0 / count + container,
          container,
          count);
      if (count == FEW + MORE) {
        System.out.printf(
            Locale.ROOT,
            "%-18s %6.2f s: the long search less the short one, for each of %d runs%n",
            "a later run",
            (now - ticks - ticksOfLast) / 100.0 / MORE,
            MORE);
      }
      ticksOfLast = now - ticks;
      ticks = now;
      runs = 0;
      containerNanos = 0;
    }
  }
}
