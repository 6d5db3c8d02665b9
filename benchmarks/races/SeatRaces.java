package org.example.seats;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.example.races.Seats;

/** The races of {@link Seats}, between four requests or four threads. */
class SeatRaces {
  private boolean taken;

  private static void byRequests(World world, String way) throws Exception {
    var app = world.start("app", program(Seats.class).port(8080));
    assertEquals(1, Seats.sell(app.url() + "/" + way));
  }

  private static void byThreads(Callable<Boolean> customer) throws Exception {
    int sold = 0;
    for (var each : Executors.newFixedThreadPool(4).invokeAll(Collections.nCopies(4, customer))) {
      sold += each.get() ? 1 : 0;
    }
    assertEquals(1, sold);
  }

  private boolean bookAndLog() {
    if (taken) {
      return false;
    }
    System.out.println("booking");
    taken = true;
    return true;
  }

  @SimulationTest void requests_field(World world) throws Exception { byRequests(world, "field"); }
  @SimulationTest void requests_map(World world) throws Exception { byRequests(world, "map"); }
  @SimulationTest void requests_monitors(World world) throws Exception { byRequests(world, "monitors"); }
  @SimulationTest void threads_field(World world) throws Exception { byThreads(() -> Seats.book("field")); }
  @SimulationTest void threads_volatile(World world) throws Exception { byThreads(() -> Seats.book("volatile")); }
  @SimulationTest void threads_atomic(World world) throws Exception { byThreads(() -> Seats.book("atomic")); }
  @SimulationTest void threads_map(World world) throws Exception { byThreads(() -> Seats.book("map")); }
  @SimulationTest void threads_monitors(World world) throws Exception { byThreads(() -> Seats.book("monitors")); }
  @SimulationTest void threads_log(World world) throws Exception { byThreads(this::bookAndLog); }
}
