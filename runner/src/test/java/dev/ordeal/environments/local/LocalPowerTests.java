package dev.ordeal.environments.local;

import static dev.ordeal.environments.local.TinyTrial.status;
import static dev.ordeal.nemesis.Evidence.Status.INSTALLED;
import static dev.ordeal.nemesis.Evidence.Status.PARTLY;
import static dev.ordeal.nemesis.Evidence.Status.UNOBSERVED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.LoopDevices;
import dev.ordeal.harness.Await;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.testing.Needs;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Power failures of real processes, seen in their files by another program. */
@Tag("processes")
@Tag("alone")
class LocalPowerTests {
  private static final List<String> NODES = List.of("n1", "n2");

  @BeforeAll
  static void isPossible() {
    Needs.loopDevices();
  }

  @Test
  void a_power_failure_loses_what_was_not_forced_to_disk_and_leaves_nothing() throws Exception {
    String name = "t-power-" + ProcessHandle.current().pid();
    try (TinyTrial trial = new TinyTrial(name, NODES, Set.of(Capability.POWER))) {
      assertThat(Await.result(trial.deployment.ready())).isTrue();
      for (String node : NODES) {
        assertThat(trial.say(node, "put forced")).isEqualTo("done");
      }
      assertThat(in(trial, "n1", "sync value; echo not > other; cat id")).isEqualTo("n1");

      assertThat(status(trial.cluster.powerOff(Set.of("n1")))).isEqualTo(INSTALLED);
      assertThat(trial.say("n2", "get")).isEqualTo("forced");
      assertThat(status(trial.cluster.start(Set.of("n1")))).isEqualTo(INSTALLED);

      assertThat(trial.say("n1", "get")).isEqualTo("forced");
      assertThat(in(trial, "n1", "ls")).doesNotContain("other").contains("id");

      assertThat(status(trial.cluster.kill(Set.of("n2")))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.start(Set.of("n2")))).isEqualTo(INSTALLED);
      assertThat(trial.say("n2", "get")).as("a kill keeps it").isEqualTo("forced");
      assertThat(status(trial.cluster.powerOff(Set.copyOf(NODES)))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.start(Set.copyOf(NODES)))).isEqualTo(INSTALLED);
      assertThat(trial.say("n2", "get")).as("a power failure does not").isEqualTo("nothing");
    }
    Await.until("the kernel has no disk of it", () -> LoopDevices.of(name).isEmpty());
  }

  @Test
  void deleted_data_does_not_come_back_when_the_power_fails_then() throws Exception {
    String name = "t-wiped-" + ProcessHandle.current().pid();
    try (TinyTrial trial = new TinyTrial(name, NODES, Set.of(Capability.POWER))) {
      Await.until("ready", () -> Await.result(trial.deployment.ready()));
      assertThat(trial.say("n1", "put forced")).isEqualTo("done");
      in(trial, "n1", "sync value");

      assertThat(status(trial.cluster.wipe(Set.of("n1")))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.powerOff(Set.of("n1")))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.start(Set.of("n1")))).isEqualTo(INSTALLED);

      assertThat(trial.say("n1", "get")).isEqualTo("nothing");
    }
  }

  @Test
  void a_wipe_of_a_failed_disk_only_kills_the_node() throws Exception {
    String name = "t-kept-" + ProcessHandle.current().pid();
    try (TinyTrial trial = new TinyTrial(name, NODES, Set.of(Capability.DISK_EIO))) {
      Await.until("ready", () -> Await.result(trial.deployment.ready()));
      assertThat(status(trial.cluster.spoil(DiskFault.Kind.EIO, Set.of("n1"))))
          .isEqualTo(INSTALLED);

      assertThat(status(trial.cluster.wipe(Set.of("n1")))).isEqualTo(PARTLY);
      assertThat(trial.pids()).as("n2 and the holder of the disks").hasSize(2);
    }
  }

  @Test
  void a_full_disk_and_a_failed_one_refuse_writes_until_they_are_repaired() throws Exception {
    String name = "t-disk-" + ProcessHandle.current().pid();
    String write = "head -c 100000 /dev/zero > more 2>/dev/null && echo written || echo refused";
    try (TinyTrial trial = new TinyTrial(name, NODES, Set.of(Capability.DISK_FULL))) {
      Await.until("ready", () -> Await.result(trial.deployment.ready()));
      for (DiskFault.Kind kind : List.of(DiskFault.Kind.FULL, DiskFault.Kind.EIO)) {
        assertThat(status(trial.cluster.spoil(kind, Set.of("n1")))).isEqualTo(INSTALLED);
        assertThat(in(trial, "n1", write)).endsWith("refused");
        assertThat(in(trial, "n2", write)).isEqualTo("written");

        assertThat(status(trial.cluster.restore(kind, Set.of("n1")))).isEqualTo(INSTALLED);
        assertThat(in(trial, "n1", write)).isEqualTo("written");
      }

      assertThat(status(trial.cluster.spoil(DiskFault.Kind.FULL, Set.of("n1"))))
          .isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.powerOff(Set.of("n1")))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.start(Set.of("n1")))).isEqualTo(INSTALLED);
      assertThat(in(trial, "n1", write)).as("still full after a boot").endsWith("refused");

      trial.say("n1", "exit 7");
      Await.until("it has exited", () -> !trial.deployment.exited().isEmpty());
      assertThat(status(trial.cluster.kill(Set.of("n1")))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.restore(DiskFault.Kind.FULL, Set.of("n1"))))
          .isEqualTo(INSTALLED);
      assertThat(trial.say("n1", "get")).as("the kill is in force").contains("refused");
      assertThat(status(trial.cluster.spoil(DiskFault.Kind.FULL, Set.of("n1"))))
          .as("no process can meet it")
          .isEqualTo(UNOBSERVED);
    }
  }

  @Test
  void a_slow_disk_stays_slow_when_its_node_is_restarted() throws Exception {
    String name = "t-slow-" + ProcessHandle.current().pid();
    try (TinyTrial trial = new TinyTrial(name, NODES, Set.of(Capability.DISK_SLOW))) {
      Await.until("ready", () -> Await.result(trial.deployment.ready()));
      Set<String> n1 = Set.of("n1");
      assertThat(status(trial.cluster.spoil(DiskFault.Kind.SLOW, n1))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.kill(n1))).isEqualTo(INSTALLED);
      assertThat(status(trial.cluster.start(n1))).isEqualTo(INSTALLED);

      List<String> limited = new ArrayList<>();
      for (long pid : trial.pids()) {
        String node = Proc.environment(pid).get(ProcessTags.NODE);
        if (Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(name + "-" + node)) {
          limited.add(node);
        }
      }
      assertThat(limited).containsExactlyInAnyOrderElementsOf(NODES);
      assertThat(status(trial.cluster.restore(DiskFault.Kind.SLOW, n1))).isEqualTo(INSTALLED);
    }
    assertThat(controlGroups(name)).isEmpty();
  }

  @Test
  void a_cluster_is_removed_while_its_nodes_wait_for_their_slow_disks() throws Exception {
    String name = "t-busy-" + ProcessHandle.current().pid();
    try (TinyTrial trial = new TinyTrial(name, NODES, Set.of(Capability.DISK_SLOW))) {
      Await.until("ready", () -> Await.result(trial.deployment.ready()));
      Set<String> all = Set.copyOf(NODES);
      assertThat(status(trial.cluster.spoil(DiskFault.Kind.SLOW, all))).isEqualTo(INSTALLED);
      for (String node : NODES) {
        in(
            trial,
            node,
            "head -c 30000000 /dev/zero > more; echo $$ > %s/cgroup.procs; sync more >/dev/null 2>&1 &"
                .formatted(controlGroup(name, node)));
      }
    }
    assertThat(controlGroups(name)).isEmpty();
  }

  private static Path controlGroup(String name, String node) throws IOException {
    return controlGroups(name).stream()
        .filter(path -> path.toString().endsWith(node))
        .findFirst()
        .orElseThrow();
  }

  private static List<Path> controlGroups(String name) throws IOException {
    try (Stream<Path> groups = Files.walk(Path.of("/sys/fs/cgroup"), 2)) {
      return groups.filter(path -> path.getFileName().toString().contains(name)).toList();
    }
  }

  @Test
  void disks_of_a_killed_harness_are_removed_with_its_processes() throws Exception {
    String name = "t-power-orphan-" + ProcessHandle.current().pid();
    Process harness = ForkedLocalHarness.start(name, Capability.DISK_SLOW.name());
    try (BufferedReader out = harness.inputReader(UTF_8)) {
      assertThat(out.lines().anyMatch(line -> line.equals("launched " + name))).isTrue();
      assertThat(LoopDevices.of(name)).hasSize(2);
      assertThat(controlGroups(name)).hasSize(2);
    } finally {
      harness.destroyForcibly().waitFor();
    }

    List<String> removed = new ArrayList<>();
    for (Leftover leftover : new LocalEnvironment().leftovers()) {
      if (leftover.words().contains(name)) {
        leftover.remove();
        removed.add(leftover.words());
      }
    }

    assertThat(removed).hasSize(4).anyMatch(words -> words.endsWith("(disks of " + name + ")"));
    Await.until("the kernel has no disk of it", () -> LoopDevices.of(name).isEmpty());
    assertThat(LocalEnvironmentTests.directories(name)).isEmpty();
    assertThat(controlGroups(name)).isEmpty();
  }

  /** Runs a script in a node's data directory, as the node's process sees it. */
  private static String in(TinyTrial trial, String node, String script) throws Exception {
    for (long pid : trial.pids()) {
      if (node.equals(Proc.environment(pid).get(ProcessTags.NODE))) {
        List<String> arguments =
            ProcessHandle.of(pid).orElseThrow().info().arguments().stream()
                .flatMap(Stream::of)
                .toList();
        String data = arguments.stream().filter(each -> each.endsWith("/data")).findFirst().get();
        Process process =
            new ProcessBuilder(
                    "nsenter",
                    "--mount",
                    "--target",
                    "" + pid,
                    "sh",
                    "-c",
                    "cd " + data + "; " + script)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      }
    }
    throw new AssertionError("no process of " + node);
  }
}
