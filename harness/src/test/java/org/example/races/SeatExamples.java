package org.example.races;

import static dev.ordeal.harness.target.Server.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.core.util.ByteArrayBuilder;

/** Races that need a server, a library or time, and programs that only look racy. */
public class SeatExamples {
  private static final Lock REGISTRY = new ReentrantLock();
  private volatile int progress;

  @SimulationTest
  void a_seat_is_sold_once(World world) throws Exception {
    var app = world.start("app", program(Seats.class).port(8080));
    assertThat(Seats.sell(app.url() + "/" + System.getProperty("way", "field"))).isOne();
  }

  @SimulationTest
  void a_late_customer_gets_none(World world) throws Exception {
    var pool = Executors.newScheduledThreadPool(2);
    var first = pool.submit(() -> Seats.book("field"));
    var second = pool.schedule(() -> Seats.book("field"), 100, TimeUnit.MILLISECONDS);
    assertThat(first.get()).isNotEqualTo(second.get());
  }

  /** Only a process that finds the file of an earlier one sells from two threads. */
  public static final class Recovering {
    private Recovering() {}

    public static void main(String[] arguments) throws Exception {
      if (!new File("started").createNewFile()) {
        var other = CompletableFuture.supplyAsync(() -> Seats.book("map"));
        boolean isBooked = Seats.book("map");
        assert isBooked != other.get();
      }
      Seats.main(arguments);
    }
  }

  @SimulationTest
  void a_restart_sells_once(World world) throws Exception {
    world.faults("kill", world.start("app", program(Recovering.class).port(8080)));
    Thread.sleep(1000);
    world.heal();
  }

  @SimulationTest
  void a_library_keeps_both_bytes(World world) throws Exception {
    var bytes = new ByteArrayBuilder();
    var other = CompletableFuture.runAsync(() -> bytes.append(1));
    bytes.append(2);
    other.get();
    assertThat(bytes.toByteArray()).containsExactlyInAnyOrder(1, 2);
  }

  @SimulationTest(seeds = 12)
  void work_ends_within_its_time_out(World world) throws Exception {
    var pool = Executors.newScheduledThreadPool(2);
    var stages =
        pool.submit(() -> {
          progress = 1;
          return pool.schedule(() -> progress = 2, 60, TimeUnit.MILLISECONDS).get();
        });
    assertThat(stages.get(80, TimeUnit.MILLISECONDS)).isEqualTo(2);
    pool.execute(() -> progress = 3);
    Thread.sleep(20);
    assertThat(progress).isEqualTo(3);
  }

  @SimulationTest(seeds = 8)
  void a_sleep_is_long_enough_for_another_thread(World world) throws Exception {
    var pool = Executors.newFixedThreadPool(2);
    pool.execute(() -> progress = 1);
    Thread.sleep(100);
    assertThat(pool.submit(() -> progress).get()).isOne();
  }

  @SimulationTest
  void a_cache_keeps_both_entries(World world) throws Exception {
    var cache = new LinkedHashMap<String, Integer>() {};
    var other = CompletableFuture.runAsync(() -> cache.put("a", 1));
    cache.put("b", 2);
    other.get();
    assertThat(cache).hasSize(2);
  }

  private static final class Holder {
    private static final boolean IS_BOOKED = bookWithLock();
  }

  private static boolean bookWithLock() {
    REGISTRY.lock();
    try {
      return Seats.book("field");
    } finally {
      REGISTRY.unlock();
    }
  }

  @SimulationTest(seeds = 12)
  void an_initialiser_takes_a_lock(World world) throws Exception {
    var first = CompletableFuture.supplyAsync(() -> Holder.IS_BOOKED);
    var second = Executors.newFixedThreadPool(1).submit(() -> Holder.IS_BOOKED);
    assertThat(!bookWithLock()).isEqualTo(first.get()).isEqualTo(second.get());
  }
}
