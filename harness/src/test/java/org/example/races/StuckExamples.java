package org.example.races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** A switch can leave the simulation stuck. */
public class StuckExamples {
  private static int registered;

  private static synchronized int register() {
    return ++registered;
  }

  private static final class Plugin {
    private static final int NUMBER = register();
  }

  @SimulationTest(seeds = 6)
  void an_initialiser_takes_a_monitor(World world) throws Exception {
    var other = CompletableFuture.supplyAsync(() -> registered + Plugin.NUMBER);
    register();
    assertThat(other.get()).isPositive();
  }

  @SimulationTest
  void a_race_ends_in_a_loop_of_the_jdk(World world) throws Exception {
    var other = CompletableFuture.supplyAsync(() -> Seats.book("field"));
    if (Seats.book("field") == other.get()) {
      assertThat(LongStream.iterate(1, Math::abs).sum()).isZero();
    }
  }
}
