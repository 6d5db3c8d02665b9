package dev.ordeal.environments.local;

import static dev.ordeal.environments.local.TinyTrial.status;
import static dev.ordeal.nemesis.Evidence.Status.INSTALLED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.nemesis.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Nodes that leave the cluster and join it again. */
@EnabledOnOs(OS.LINUX)
class LocalMembersTests {

  /** Its nodes fail when they are removed, as those of etcd do at times. */
  private static final class FailsWhenRemoved extends TinyTarget {
    private volatile Set<String> members = Set.copyOf(TinyTrial.THREE);

    @Override
    public boolean changesMembers() {
      return true;
    }

    @Override
    public CompletionStage<Boolean> changeMembers(
        ClientView view, long number, List<String> wanted) {
      members = Set.copyOf(wanted);
      return wanted.contains("n3")
          ? CompletableFuture.completedFuture(true)
          : say(view, "n3", "exit 3").thenApply(closed -> true);
    }

    @Override
    public CompletionStage<Map<String, Set<String>>> members(ClientView view) {
      return CompletableFuture.completedFuture(Map.of("all", members));
    }
  }

  /** Its nodes learn so late that they were removed that they fail while they join, as of etcd. */
  private static final class FailsWhileItJoins extends TinyTarget {
    private volatile boolean hasFailed;

    @Override
    public CompletionStage<Boolean> changeMembers(
        ClientView view, long number, List<String> wanted) {
      if (!wanted.contains("n3") || hasFailed) {
        return CompletableFuture.completedFuture(true);
      }
      hasFailed = true;
      return say(view, "n3", "exit 3").thenApply(closed -> true);
    }

    @Override
    public CompletionStage<Map<String, Set<String>>> members(ClientView view) {
      return say(view, "n3", "get")
          .handle((answer, dead) -> Map.of("all", Set.of(dead == null ? "n3" : "n1")));
    }
  }

  @Tag("nightly")
  @Test
  @Tag("processes")
  void a_node_that_fails_while_it_joins_is_started_again() throws Exception {
    ClusterPlan plan = new ClusterPlan("joins-" + ProcessHandle.current().pid(), TinyTrial.THREE);
    try (Deployment deployment = new LocalEnvironment().launch(new FailsWhileItJoins(), plan)) {
      Await.until("all nodes run", () -> Await.result(deployment.ready()));

      assertThat(status(deployment.cluster().join(Set.of("n3")))).isEqualTo(INSTALLED);

      Await.until("all nodes run", () -> Await.result(deployment.ready()));
    }
  }

  @Test
  void a_node_that_failed_when_it_left_is_started_to_join() throws Exception {
    FailsWhenRemoved target = new FailsWhenRemoved();
    ClusterPlan plan = new ClusterPlan("members-" + ProcessHandle.current().pid(), TinyTrial.THREE);
    try (Deployment deployment = new LocalEnvironment().launch(target, plan)) {
      Cluster cluster = deployment.cluster();

      assertThat(status(cluster.leave(Set.of("n3")))).isEqualTo(INSTALLED);
      Await.until("its failure is noticed", () -> !deployment.endings().isEmpty());
      assertThat(status(cluster.join(Set.of("n3")))).isEqualTo(INSTALLED);

      Await.until("all nodes run", () -> Await.result(deployment.ready()));
    }
  }
}
