package org.example.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** An ordinary test on Docker. It passes with the bug too. */
@Testcontainers
class WalletTest {
  @Container
  static GenericContainer<?> redis =
      new GenericContainer<>("redis:7")
          .withCommand("redis-server --protected-mode no --appendonly yes --appendfsync always")
          .withExposedPorts(6379);

  @Test
  void counts_each_deposit_once() throws Exception {
    Wallet wallet = new Wallet(redis.getHost(), redis.getFirstMappedPort());
    wallet.deposit("a", 10);
    wallet.deposit("b", 10);
    assertEquals(20, wallet.balance());
  }
}
