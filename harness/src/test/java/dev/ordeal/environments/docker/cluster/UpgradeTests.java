package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which upgrades containers can do. {@code ObservedFaultsTests} does one. */
class UpgradeTests {
  private static final Target OLD = new PaxosTarget().with(Map.of("format", 3));
  private static final Launch PRESENT = Launch.of("db").file("conf", "1");

  @Test
  void other_files_are_possible() {
    assertThatCode(() -> upgradeTo(Launch.of("db").file("conf", "2"))).doesNotThrowAnyException();
  }

  /** Otherwise the old program would start again, and the evidence would call that an upgrade. */
  @Test
  void another_command_is_refused() {
    assertThatThrownBy(() -> upgradeTo(Launch.of("db-2").file("conf", "1")))
        .isInstanceOf(EnvironmentException.class)
        .hasMessage(
            "the next version of paxos has another command, but an upgrade on docker only replaces"
                + " files: use --on local");
  }

  @Test
  void a_file_that_would_stay_behind_is_refused() {
    assertThatThrownBy(() -> upgradeTo(Launch.of("db").file("other", "2")))
        .hasMessageContaining("has another set of files");
  }

  private static void upgradeTo(Launch next) throws EnvironmentException {
    Upgrade.of(OLD, Map.of("n1", PRESENT), Map.of("n1", next));
  }
}
