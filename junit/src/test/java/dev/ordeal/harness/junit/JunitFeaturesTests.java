package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.example.fixtures.HiddenContainer;
import org.example.fixtures.PlainSetUp;
import org.junit.jupiter.api.Test;

class JunitFeaturesTests {
  @Test
  void only_a_class_that_starts_servers_loses_its_set_up_outside_the_simulation() {
    assertThat(JunitFeatures.hasFixture(PlainSetUp.class)).isFalse();
    assertThat(JunitFeatures.hasFixture(HiddenContainer.class)).isTrue();
  }
}
