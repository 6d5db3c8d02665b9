package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.World;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** {@link WalletTest} in the simulation. With {@code -Didempotent=false} it finds the bug. */
@Testcontainers
class SimulatedWalletTest {
  @Container
  static GenericContainer<?> redis =
      new GenericContainer<>("redis:7")
          .withCommand("redis-server --protected-mode no --appendonly yes --appendfsync always")
          .withExposedPorts(6379);

  @SimulationTest
  void counts_each_deposit_once(World world) throws Exception {
    world.faults();
    Wallet wallet = new Wallet(redis.getHost(), redis.getFirstMappedPort());
    wallet.deposit("a", 10);
    wallet.deposit("b", 10);
    assertEquals(20, wallet.balance());
  }
}
