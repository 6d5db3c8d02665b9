package dev.ordeal.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A JVM that simulates does not outlive the one that started it. */
class OrphanTests {
  private static final long PATIENCE_SECONDS = 60;

  /** Starts a JVM that can simulate, says its number, and waits for it. */
  static final class Starter {
    private Starter() {}

    public static void main(String[] arguments) throws Exception {
      Process simulator =
          SimulatorTester.jvm()
              .start(List.of(), Worker.class, List.of(), ProcessBuilder::inheritIO);
      System.exit(simulator.waitFor());
    }
  }

  /** Says which process it is, and works without end. */
  static final class Worker {
    private Worker() {}

    public static void main(String[] arguments) throws Exception {
      System.out.println(ProcessHandle.current().pid());
      Thread.currentThread().join();
    }
  }

  @Test
  @Tag("java")
  void it_ends_when_the_other_is_killed() throws Exception {
    SimulatorTester.jvm();
    Process starter =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Starter.class.getName())
            .redirectErrorStream(true)
            .start();
    try (BufferedReader output = starter.inputReader(UTF_8)) {
      ProcessHandle worker = ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
      assertThat(worker.isAlive()).isTrue();

      starter.destroyForcibly();

      worker.onExit().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } finally {
      starter.destroyForcibly();
    }
  }
}
