package dev.ordeal.environments.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.NodeFiles;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five nodes of our own store in containers, through a cut, a power failure and a pause. */
@Tag("docker")
@Tag("nightly")
class PaxosInDockerTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final Set<String> ALL = Set.copyOf(NODES);

  private static DockerClient engine;

  private Deployment deployment;
  private int processes;

  @BeforeAll
  static void engine() {
    engine = TestEngine.engine();
  }

  @Test
  void five_nodes_serve_through_faults_and_keep_what_they_acknowledged(@TempDir Path logs)
      throws Exception {
    String trial = "paxos-" + ProcessHandle.current().pid();
    try (Deployment launched =
        new DockerEnvironment().launch(new PaxosTarget(), new ClusterPlan(trial, NODES))) {
      deployment = launched;
      Await.until("ready", () -> Await.result(deployment.ready()));
      assertThat(Await.result(deployment.cluster().leaders())).isNotEmpty();

      writeThrough("n1", 1);
      NODES.forEach(node -> assertReads(node, 1));

      servesWithoutTheOneThatIsCutOff();
      keepsItsDataOverAPowerFailureOfAll();
      goesOnAfterAPause();

      deployment.freeze();
      assertThat(Await.result(deployment.ready())).isFalse();
      deployment.collectLogs(logs);
      assertThat(logs.resolve("n5/node.log")).isNotEmptyFile();
      ((NodeFiles) deployment).collectFiles(logs, true);
      assertThat(logs.resolve("n5/config")).isNotEmptyDirectory();
      assertThat(logs.resolve("n5/data")).isNotEmptyDirectory();
    }
    assertThat(new DockerCleanup(engine).containers(Map.of(Labels.TRIAL, trial))).isEmpty();
  }

  private void servesWithoutTheOneThatIsCutOff() {
    Grudge alone = Grudge.between(List.of(Set.of("n1"), Set.of("n2", "n3", "n4", "n5")));
    assertInstalled(deployment.cluster().cut(alone));
    assertThat(invoke("n1", new Operation("write", "k0", 99L)).type()).isNotEqualTo(EventType.OK);
    writeThrough("n3", 2);

    assertInstalled(deployment.cluster().mend());
    Await.until("ready", () -> Await.result(deployment.ready()));
    // Key k0 may also hold the write with the unknown outcome.
    for (int key = 1; key < 8; key++) {
      assertThat(read("n1", key)).isEqualTo(2L);
    }
  }

  private void keepsItsDataOverAPowerFailureOfAll() {
    writeThrough("n2", 3);
    assertInstalled(deployment.cluster().kill(ALL));
    assertThat(Await.result(deployment.ready())).isFalse();
    assertInstalled(deployment.cluster().start(ALL));
    Await.until("ready", () -> Await.result(deployment.ready()));
    NODES.forEach(node -> assertReads(node, 3));
  }

  private void goesOnAfterAPause() {
    assertInstalled(deployment.cluster().pause(Set.of("n4", "n5")));
    assertInstalled(deployment.cluster().resume(Set.of("n4", "n5")));
    Await.until("ready", () -> Await.result(deployment.ready()));
    writeThrough("n5", 4);
    NODES.forEach(node -> assertReads(node, 4));
  }

  /** Writes the value to eight keys, each until it is acknowledged: a leader may be moving. */
  private void writeThrough(String node, long value) {
    for (int key = 0; key < 8; key++) {
      Operation write = new Operation("write", "k" + key, value);
      Await.until("a write through " + node, () -> invoke(node, write).type() == EventType.OK);
    }
  }

  private void assertReads(String node, long value) {
    for (int key = 0; key < 8; key++) {
      assertThat(read(node, key)).as("k%d through %s", key, node).isEqualTo(value);
    }
  }

  private Object read(String node, int key) {
    Completion[] last = new Completion[1];
    Await.until(
        "a read through " + node,
        () -> {
          last[0] = invoke(node, new Operation("read", "k" + key, null));
          return last[0].type() == EventType.OK;
        });
    return last[0].value();
  }

  private Completion invoke(String node, Operation operation) {
    try (Client client = deployment.client(processes++, node)) {
      return Await.result(client.invoke(operation));
    }
  }

  private static void assertInstalled(CompletionStage<Evidence> verb) {
    Evidence evidence = Await.result(verb);
    assertThat(evidence.status()).as("%s", evidence).isEqualTo(Status.INSTALLED);
  }
}
