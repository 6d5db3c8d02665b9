package org.example.boot;

import static dev.ordeal.harness.target.Server.program;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import org.example.races.Seats;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The races of {@link Seats} in a Spring Boot application. */
@EnableAutoConfiguration
@RestController
public class SeatController {
  @GetMapping("/{way}")
  public String book(@PathVariable("way") String way) {
    return String.valueOf(Seats.book(way));
  }

  @GetMapping("/locked")
  public synchronized String bookCorrectly() {
    return book("field");
  }

  public static void main(String[] arguments) {
    SpringApplication.run(SeatController.class, arguments);
  }

  static class Tests {
    private static void sell(World world, String way) throws Exception {
      var app = world.start("app", program(SeatController.class).port(8080));
      assertEquals(1, Seats.sell(app.url() + "/" + way));
    }

    @SimulationTest void with_field(World world) throws Exception { sell(world, "field"); }
    @SimulationTest void with_volatile(World world) throws Exception { sell(world, "volatile"); }
    @SimulationTest void with_atomic(World world) throws Exception { sell(world, "atomic"); }
    @SimulationTest void with_map(World world) throws Exception { sell(world, "map"); }
    @SimulationTest void with_monitors(World world) throws Exception { sell(world, "monitors"); }
    @SimulationTest void corrected(World world) throws Exception { sell(world, "locked"); }
  }
}
