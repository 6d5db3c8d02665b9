package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.docker.BeaconClient;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients are cut off together with their node, seen by clients that talk to several nodes. */
@Tag("docker")
class DockerClientPartitionTests {
  private static final String NAME = "client-partition-" + ProcessHandle.current().pid();
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /** Where the clients beside each node find the others. */
  private final Map<String, ClientView> views = new ConcurrentHashMap<>();

  private final BeaconTarget target =
      new BeaconTarget() {
        @Override
        public Client client(int process, ClientView view) {
          views.put(view.node(), view);
          return super.client(process, view);
        }
      };

  private String ask(String beside, String node) {
    return new BeaconClient(views.get(beside).address(node, "client")).ask("PING");
  }

  @Test
  void clients_beside_the_leader_reach_it_and_no_other_node() throws Exception {
    TestEngine.engine();
    Fault fault = Faults.BUILT_IN.parse("partition:leader-clients").get(0);
    FaultContext context = new FaultContext(NODES, Map.of("all", "n1"));
    FaultInjection cut = fault.choose(context, new SplittableRandom(1));
    ClusterPlan plan = new ClusterPlan(NAME, NODES, 0, "register", fault.needs());
    try (Deployment deployment = new DockerEnvironment().launch(target, plan)) {
      Await.until("ready", () -> Await.result(deployment.ready()));
      NODES.forEach(node -> deployment.client(0, node).close());
      String answer = ask("n1", "n2");

      Evidence seen = Await.result(cut.inject(deployment.cluster()));

      assertThat(seen.status()).as("%s", seen).isEqualTo(Status.INSTALLED);
      assertThat(seen.effects().get("n2").seen())
          .endsWith("no connection from clients of n1; connections from clients of n3");
      assertThat(ask("n1", "n1")).isNotEmpty();
      assertThat(ask("n3", "n2")).isEqualTo(answer);
      assertThatThrownBy(() -> ask("n1", "n2")).hasMessageContaining("timed out");
      assertThatThrownBy(() -> ask("n2", "n1")).hasMessageContaining("timed out");

      Evidence healed = Await.result(cut.heal(deployment.cluster()));

      assertThat(healed.status()).as("%s", healed).isEqualTo(Status.INSTALLED);
      assertThat(ask("n1", "n2")).isEqualTo(answer);
    }
  }
}
