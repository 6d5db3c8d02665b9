package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node in a container that runs two programs as another user, with little memory. */
@Tag("docker")
class DockerProgramsTests {
  private static final String NAME = "programs-" + ProcessHandle.current().pid();
  private static final Set<String> NODE = Set.of("n1");

  private static final class TwoPrograms extends BeaconTarget {
    @Override
    public List<String> programs() {
      return List.of("beacon", "watcher");
    }

    @Override
    public Launch launch(NodeView view) {
      Launch beacon = super.launch(view);
      return Launch.together(
              view,
              new Launch.Program("beacon", beacon.command()),
              Launch.Program.of("watcher", "tail", "-f", "/dev/null"))
          .file("conf", beacon.files().get("conf"))
          .user("daemon")
          .memory(96)
          .cpus(0.5);
    }
  }

  @Test
  void one_program_can_be_killed_and_started_alone() throws Exception {
    DockerClient engine = TestEngine.engine();
    ClusterPlan plan = new ClusterPlan(NAME, List.of("n1"));
    try (Deployment deployment = new DockerEnvironment().launch(new TwoPrograms(), plan)) {
      Await.until("ready", () -> Await.result(deployment.unready(List.of("n1"))).isEmpty());
      Cluster cluster = deployment.cluster();

      Effect end = Await.result(cluster.killProgram("watcher", NODE)).effects().get("n1");

      assertThat(end.status()).as("%s", end).isEqualTo(Status.INSTALLED);
      assertThat(end.seen()).startsWith("watcher is gone, process ");
      assertThat(programs(engine)).containsExactly("daemon perl");
      assertThat(Await.result(deployment.unready(List.of("n1")))).isEmpty();

      Effect start = Await.result(cluster.startProgram("watcher", NODE)).effects().get("n1");

      assertThat(start.status()).as("%s", start).isEqualTo(Status.INSTALLED);
      assertThat(programs(engine)).containsExactly("daemon perl", "daemon tail");
      HostConfig limits = engine.inspectContainerCmd(NAME + "-n1").exec().getHostConfig();
      assertThat(limits.getMemory()).isEqualTo(96L << 20);
      assertThat(limits.getNanoCPUs()).isEqualTo(500_000_000L);

      Await.result(cluster.killProgram("watcher", NODE));
      Await.result(cluster.pause(NODE));
      assertThat(Await.result(cluster.startProgram("watcher", NODE)).status())
          .isEqualTo(Status.PARTLY);
      Await.result(cluster.resume(NODE));
      assertThat(programs(engine)).containsExactly("daemon perl", "daemon tail");

      Await.result(cluster.kill(NODE));
      assertThat(Await.result(cluster.killProgram("watcher", NODE)).status())
          .isEqualTo(Status.REFUSED);
      assertThat(Await.result(cluster.startProgram("watcher", NODE)).status())
          .isEqualTo(Status.INSTALLED);
    }
  }

  /** Returns the user and name of each running program, without the shell that starts them. */
  private static List<String> programs(DockerClient engine) {
    String list =
        "for p in /proc/[0-9]*; do [ $p = /proc/$$ ] || echo $(stat -c %U $p) $(cat $p/comm); done";
    return new Exec(engine)
        .run(NAME + "-n1", Duration.ofSeconds(10), List.of("sh", "-c", list)).stream()
            .filter(line -> line.matches("\\w+ (perl|tail)"))
            .distinct()
            .sorted()
            .toList();
  }
}
