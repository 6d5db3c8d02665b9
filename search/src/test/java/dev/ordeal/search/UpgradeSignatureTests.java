package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class UpgradeSignatureTests {
  private static Signature after(String fault) {
    return new Signature(
        new Failure("cannot-start", "", "bad checksum"),
        new ScenarioNeeds(
            new TreeSet<>(List.of(new ScenarioNeeds.Need(ScenarioNeeds.Kind.FAULT, fault)))));
  }

  @Test
  void a_known_exception_does_not_excuse_the_same_one_after_an_upgrade() {
    assertThat(after("kill").is(after("power"))).isTrue();
    assertThat(after("action:upgrade").is(after("power"))).isFalse();
  }
}
