package dev.ordeal.environments.local;

import static dev.ordeal.environments.local.TinyTrial.status;
import static dev.ordeal.nemesis.Evidence.Status.INSTALLED;
import static dev.ordeal.nemesis.Evidence.Status.PARTLY;
import static dev.ordeal.nemesis.Evidence.Status.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Leftover;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.nemesis.Cluster;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A local node that runs two programs. */
@EnabledOnOs(OS.LINUX)
class LocalProgramsTests {
  private static final Set<String> NODE = Set.of("n1");

  private static final class TwoPrograms extends TinyTarget {
    private final Launch.Program watcher;

    TwoPrograms(String... watcher) {
      this.watcher = Launch.Program.of("watcher", watcher);
    }

    @Override
    public List<String> programs() {
      return List.of("tiny", "watcher");
    }

    @Override
    public Launch launch(NodeView view) {
      Launch tiny = super.launch(view);
      return Launch.together(view, new Launch.Program("tiny", tiny.command()), watcher)
          .environment("TINY", "1")
          .dataFile("id", view.node());
    }
  }

  @Test
  void a_program_whose_fault_ends_during_a_pause_starts_after_it() throws Exception {
    ClusterPlan plan = new ClusterPlan("programs-" + ProcessHandle.current().pid(), List.of("n1"));
    try (Deployment deployment =
        new LocalEnvironment().launch(new TwoPrograms("sleep", "987654"), plan)) {
      Cluster cluster = deployment.cluster();

      assertThat(status(cluster.killProgram("watcher", NODE))).isEqualTo(INSTALLED);
      assertThat(running("sleep 987654")).isZero();
      assertThat(status(cluster.pause(NODE))).isEqualTo(INSTALLED);
      assertThat(status(cluster.killProgram("tiny", NODE))).isEqualTo(REFUSED);
      assertThat(status(cluster.startProgram("watcher", NODE))).isEqualTo(PARTLY);
      assertThat(status(cluster.resume(NODE))).isEqualTo(INSTALLED);
      assertThat(running("sleep 987654")).isOne();
    }
  }

  /** A child that stayed could keep a port, so that the node's next start would fail. */
  @Test
  void a_node_that_has_shut_down_leaves_no_child_running() throws Exception {
    ClusterPlan plan = new ClusterPlan("child-" + ProcessHandle.current().pid(), List.of("n1"));
    try (Deployment deployment =
        new LocalEnvironment().launch(new TwoPrograms("bash", "-c", "sleep 987656 & wait"), plan)) {
      Await.until("the child runs", () -> running("sleep 987656") == 1);

      assertThat(status(deployment.cluster().shutDown(NODE))).isEqualTo(INSTALLED);

      assertThat(running("sleep 987656")).isZero();
    }
  }

  /** PostgreSQL forks a process for each connection. */
  @Test
  void a_pause_stops_processes_that_are_forked_meanwhile() throws Exception {
    ClusterPlan plan = new ClusterPlan("forks-" + ProcessHandle.current().pid(), List.of("n1"));
    String forks = "while :; do sleep 98.71 & sleep 0.01; done";
    try (Deployment deployment =
        new LocalEnvironment().launch(new TwoPrograms("bash", "-c", forks), plan)) {
      assertThat(status(deployment.cluster().pause(NODE))).isEqualTo(INSTALLED);

      assertThat(
              ProcessHandle.current()
                  .descendants()
                  .filter(each -> each.info().commandLine().orElse("").endsWith("sleep 98.71"))
                  .flatMap(each -> Proc.threadStates(each.pid()).stream()))
          .isNotEmpty()
          .allMatch(Proc::isStopped);
    }
  }

  @Test
  void programs_that_hide_their_environment_are_found_after_the_harness_was_killed()
      throws Exception {
    HarnessId dead = new HarnessId(ProcessHandle.current().pid(), "1", HarnessId.own().host());
    String trial = "hidden-" + ProcessHandle.current().pid();
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", "env -i sleep 987655; :");
    builder.environment().putAll(ProcessTags.variables(dead, trial, "n1"));
    Process node = builder.start();
    try {
      Await.until("it runs", () -> running("sleep 987655") == 1);

      for (Leftover leftover : new LocalEnvironment().leftovers()) {
        if (leftover.words().contains(trial)) {
          leftover.remove();
        }
      }

      // This process is its parent, and notices its end a moment later.
      assertThat(node.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(running("sleep 987655")).isZero();
    } finally {
      node.descendants().forEach(ProcessHandle::destroyForcibly);
      node.destroyForcibly();
    }
  }

  private static long running(String command) {
    return ProcessHandle.allProcesses()
        .filter(each -> each.info().commandLine().orElse("").endsWith(command))
        .count();
  }
}
