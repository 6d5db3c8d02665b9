package dev.ordeal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cli.OrdealAccess;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the stored run of ZooKeeper, which the tests of the harness lack the target for. */
@Tag("commands")
class StoredRunTests {
  @Test
  void a_run_with_steps_and_a_trap_is_replayed(@TempDir Path store) {
    Needs.jdk25(SimulatorJvm::find);
    String run =
        "../../harness/src/test/resources/releases/5dab7b42/store/scenario/20261229T121023.288Z";

    assertThat(OrdealAccess.run("replay", run, "--store=" + store))
        .contains("cannot-start", "n3 exited again", "is older than the last zxid");
  }
}
