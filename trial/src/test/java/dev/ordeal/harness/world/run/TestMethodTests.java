package dev.ordeal.harness.world.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.process.Assertions;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TestMethodTests {
  private static Assertions of(String type) {
    return new Assertions(new TestMethod(type, "any", new TreeMap<>()).assertions());
  }

  @Test
  void asserts_are_on_in_a_test_and_its_helpers_but_not_in_libraries() {
    for (String type : List.of("ShopTest", "shop.ShopTest$Inner", "org.example.shop.ShopTest")) {
      assertThat(of(type).of(type)).contains(true);
      assertThat(of(type).of("org.h2.Driver")).isEmpty();
    }
    assertThat(of("org.example.shop.ShopTest").of("org.example.testing.Checks")).contains(true);
  }
}
