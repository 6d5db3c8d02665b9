package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches a simulation while it loads a program's classes, before its first step. */
@Tag("java")
class StepWatchdogTests {
  private static final int LONGEST_SECONDS = 3;
  private static final List<String> OPTIONS = List.of("-Dordeal.longest-step=" + LONGEST_SECONDS);

  /** Uses more time than one step may, as earlier trials do, and then loads for a short while. */
  static final class AfterEarlierWork {
    private AfterEarlierWork() {}

    public static void main(String[] arguments) throws IOException {
      long spent = TimeUnit.SECONDS.toNanos(LONGEST_SECONDS + 1);
      while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < spent) {
        Thread.onSpinWait();
      }
      // Long enough for the watchdog's first look.
      loadUntil(new CompletableFuture<>().completeOnTimeout("done", 2, TimeUnit.SECONDS));
      System.out.println("loaded");
    }
  }

  static final class WithoutEnd {
    private WithoutEnd() {}

    public static void main(String[] arguments) throws IOException {
      loadUntil(new CompletableFuture<>());
    }
  }

  private static void loadUntil(CompletableFuture<?> end) throws IOException {
    Path folder = Files.createTempDirectory("host");
    try (Simulation simulation = Simulation.begin(1)) {
      Host host = simulation.addHost("n1", folder);
      host.start(System.out);
      host.load(() -> spinUntil(end));
    }
  }

  private static boolean spinUntil(CompletableFuture<?> end) {
    while (!end.isDone()) {}
    return true;
  }

  @Test
  void work_before_a_simulation_does_not_count_for_its_first_step() throws Exception {
    assertThat(SimulatorTester.run(AfterEarlierWork.class, OPTIONS)).contains("loaded");
  }

  @Test
  void loading_without_end_ends_the_jvm_and_shows_its_stack() throws Exception {
    assertThat(SimulatorTester.run(255, WithoutEnd.class, OPTIONS))
        .contains("ordeal: simulated thread n1 main works without end:")
        .anyMatch(line -> line.contains("StepWatchdogTests.spinUntil"));
  }
}
