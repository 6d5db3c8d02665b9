package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.LoopDevices;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.ForkedDockerHarness;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.harness.Await;
import java.io.BufferedReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a harness that is killed leaves in the engine, and that a living one's is not touched. */
@Tag("docker")
@Tag("alone")
class DockerLeftoversTests {
  private static DockerClient engine;

  @BeforeAll
  static void engine() {
    engine = TestEngine.engine();
  }

  @Test
  void the_record_of_a_borrowed_container_stays_until_it_is_restored() throws Exception {
    HarnessId own = HarnessId.own();
    String trial = "unrestored-" + own.pid();
    String container =
        engine.createContainerCmd("debian:bookworm-slim").withCmd("/no-program").exec().getId();
    DockerEnvironment environment = new DockerEnvironment();
    try {
      new Loan(engine, "n1", container, Map.of(), false)
          .note(new Labels(trial, new HarnessId(own.pid(), "earlier", own.host())));

      assertThat(of(environment, trial))
          .singleElement()
          .satisfies(faults ->
              assertThatThrownBy(faults::remove).hasMessageContaining("docker volume rm"));
      assertThat(of(environment, trial)).hasSize(1);
    } finally {
      engine.removeContainerCmd(container).exec();
      for (Leftover each : of(environment, trial)) {
        each.remove();
      }
    }
    assertThat(of(environment, trial)).isEmpty();
  }

  @Test
  void what_a_killed_harness_left_is_found_and_removed() throws Exception {
    long pid = ProcessHandle.current().pid();
    String dead = "dead-" + pid;
    String living = "living-" + pid;
    DockerEnvironment environment = new DockerEnvironment();
    Process harness = ForkedDockerHarness.start(Map.of(), dead);
    try (Deployment unharmed =
        environment.launch(new BeaconTarget(), new ClusterPlan(living, List.of("n1")))) {
      awaitLine(harness, "launched");
      assertThat(of(environment, dead)).as("its harness still lives").isEmpty();
      // A paused node is the harder one to remove.
      engine.pauseContainerCmd(dead + "-n1").exec();

      harness.destroyForcibly().waitFor();
      List<Leftover> leftovers = of(environment, dead);

      assertThat(leftovers)
          .extracting(Leftover::words)
          .containsExactly(
              "container %1$s-n1 (of trial %1$s)".formatted(dead),
              "container %1$s-n2 (of trial %1$s)".formatted(dead),
              "container %1$s-n1-net (of trial %1$s)".formatted(dead),
              "container %1$s-n2-net (of trial %1$s)".formatted(dead),
              "container %1$s-disks (of trial %1$s)".formatted(dead),
              "volume %1$s-n1 (of trial %1$s)".formatted(dead),
              "volume %1$s-n2 (of trial %1$s)".formatted(dead),
              "network %1$s (of trial %1$s)".formatted(dead));
      assertThat(of(environment, living)).isEmpty();
      assertThat(LoopDevices.of(dead)).hasSize(2);
      for (Leftover leftover : leftovers) {
        leftover.remove();
        leftover.remove();
      }
      assertThat(of(environment, dead)).isEmpty();
      Await.until("the kernel has no disk of it", () -> LoopDevices.of(dead).isEmpty());
      assertThat(new DockerCleanup(engine).containers(Map.of(Labels.TRIAL, dead))).isEmpty();
      assertThat(new DockerCleanup(engine).containers(Map.of(Labels.TRIAL, living))).hasSize(2);
      assertThat(unharmed.cluster().nodes()).containsExactly("n1");
    } finally {
      harness.destroyForcibly().waitFor();
      new DockerCleanup(engine).all(Map.of(Labels.TRIAL, dead), Runnable::run);
    }
  }

  private static List<Leftover> of(DockerEnvironment environment, String trial)
      throws EnvironmentException {
    return environment.leftovers().stream()
        .filter(leftover -> leftover.words().contains("trial " + trial + ")"))
        .toList();
  }

  private static void awaitLine(Process process, String expected) throws Exception {
    BufferedReader out = process.inputReader(UTF_8);
    StringBuilder seen = new StringBuilder();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.equals(expected)) {
        return;
      }
      seen.append(line).append('\n');
    }
    throw new AssertionError("the forked harness never said '" + expected + "' but: " + seen);
  }
}
