package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.environments.NodeClock;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalClocksTests {
  private static final long MILLION = 1_000_000;

  /** A busy machine may take so long between two readings. */
  private static final long TOLERATED_MILLIS = 5_000;

  @TempDir private Path directory;

  private Map<String, NodeClock> clocks;
  private Path program;

  @BeforeEach
  void compile() throws Exception {
    Needs.that(Prerequisite.LANGUAGES, Files.isExecutable(Path.of("/usr/bin/cc")), "no C compiler");
    clocks = LocalClocks.create(directory.resolve("clocks"), List.of("n1"));
    Path source = directory.resolve("wait.c");
    try (InputStream content = LocalClocksTests.class.getResourceAsStream("wait.c")) {
      Files.copy(content, source);
    }
    program = directory.resolve("wait");
    run(new ProcessBuilder("cc", "-pthread", "-o", program.toString(), source.toString()));
  }

  @ParameterizedTest
  @ValueSource(longs = {-60_000, 0, 60_000})
  @Tag("processes")
  void the_time_of_day_is_wrong_but_waits_are_as_long_as_before(long ahead) throws Exception {
    clocks.get("n1").set(ahead * MILLION, false);
    long before = System.currentTimeMillis();

    List<Long> read = run(ofNode(program.toString())).lines().map(Long::valueOf).toList();

    assertThat(read.get(0) - before).isCloseTo(ahead, within(TOLERATED_MILLIS));
    assertThat(read.subList(1, read.size()))
        .hasSize(5)
        .allSatisfy(wait -> assertThat(wait).isBetween(990L, 1_000 + TOLERATED_MILLIS));
  }

  @Test
  void a_running_program_reads_the_wrong_time_until_the_fault_ends() throws Exception {
    Process server =
        ofNode(
                "perl",
                "-e",
                "$| = 1; while (1) { print time, qq(\n); select undef, undef, undef, 0.1 }")
            .start();
    try (BufferedReader output = server.inputReader(UTF_8)) {
      output.readLine();
      for (long ahead : List.of(3_600_000L, 0L)) {
        assertThat(clocks.get("n1").set(ahead * MILLION, true).status())
            .isEqualTo(Status.INSTALLED);
        long right = System.currentTimeMillis();
        assertThat(
                output
                    .lines()
                    .limit(100)
                    .mapToLong(seconds -> Long.parseLong(seconds) * 1_000 - right)
                    .anyMatch(seen -> Math.abs(seen - ahead) < TOLERATED_MILLIS))
            .as("the time is %d ms ahead", ahead)
            .isTrue();
      }
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  /** The node's server may be written in Go, for example. */
  @Test
  @Tag("processes")
  void health_checks_do_not_show_that_the_server_reads_the_wrong_time() throws Exception {
    Process checks = ofNode("sh", "-c", "while true; do date; sleep 0.1; done").start();
    try (BufferedReader output = checks.inputReader(UTF_8)) {
      output.readLine();
      assertThat(clocks.get("n1").set(MILLION, true).status()).isEqualTo(Status.UNOBSERVED);
    } finally {
      checks.destroyForcibly().waitFor();
    }
  }

  private ProcessBuilder ofNode(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(NodeClock.variables(directory.resolve("clocks").toString(), "n1"));
    return builder;
  }

  @Test
  @Tag("processes")
  void a_program_that_does_not_read_the_time_refuses_the_fault() {
    assertThat(clocks.get("n1").set(MILLION, true).status()).isEqualTo(Status.REFUSED);
  }

  private static String run(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
