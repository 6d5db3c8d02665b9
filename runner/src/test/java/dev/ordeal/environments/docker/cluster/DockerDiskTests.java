package dev.ordeal.environments.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.environments.observed.ObserverTarget;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.DeletedData;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.testing.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of power and disks, seen by other programs that write in the nodes' containers. */
@Tag("docker")
class DockerDiskTests {
  private static final String NAME = "disks-" + ProcessHandle.current().pid();
  private static final List<String> NODES = List.of("n1", "n2");
  private static final String DATA = DockerNodeView.DATA;

  /**
   * Appends numbers to a file on the disk, forces each, and then acknowledges it in a file that is
   * not on the disk. It ignores errors, as some servers do.
   */
  private static final String WRITER =
      """
      use IO::Handle;
      open my $data, '>>', '%s/numbers'; open my $acknowledged, '>', '/acknowledged';
      $_->autoflush(1) for $data, $acknowledged;
      for (my $i = 1; ; $i++) { print $data "$i\\n"; $data->sync; print $acknowledged "$i\\n"; }
      """
          .formatted(DATA);

  private static DockerClient engine;
  private static Deployment deployment;
  private static Cluster cluster;

  @BeforeAll
  static void launch() throws EnvironmentException {
    engine = TestEngine.engine();
    deployment =
        new DockerEnvironment()
            .launch(
                new BeaconTarget(),
                new ClusterPlan(
                    NAME,
                    NODES,
                    0,
                    "register",
                    Set.of(Capability.DISK_FULL, Capability.DISK_SLOW)));
    cluster = deployment.cluster();
    in("n1", "echo early > %s/early".formatted(DATA));
    Await.until("ready", () -> Await.result(deployment.ready()));
  }

  @AfterAll
  static void close() throws EnvironmentException {
    if (deployment != null) {
      deployment.close();
      DockerCleanup cleanup = new DockerCleanup(engine);
      assertThat(cleanup.containers(Map.of(Labels.TRIAL, NAME))).isEmpty();
      assertThat(cleanup.volumesWith(Labels.TRIAL))
          .noneMatch(volume -> volume.getName().startsWith(NAME));
    }
  }

  @BeforeEach
  void start() {
    assertInstalled(Await.result(cluster.start(Set.copyOf(NODES))));
  }

  @Test
  void a_power_failure_loses_what_was_not_forced_to_disk() {
    in("n1", "cd %s; echo forced > a; sync a; echo not >> a; echo not > b".formatted(DATA));
    in("n2", "cd %s; echo not > b".formatted(DATA));

    assertInstalled(Await.result(cluster.powerOff(Set.of("n1"))));

    assertThat(isRunning("n1")).isFalse();
    assertThat(isRunning("n2")).isTrue();
    assertInstalled(Await.result(cluster.start(Set.of("n1"))));
    assertThat(in("n1", "cat %s/a".formatted(DATA))).containsExactly("forced");
    assertThat(in("n1", "ls %s".formatted(DATA))).contains("a").doesNotContain("b");
    assertThat(in("n1", "cat %s/early".formatted(DATA)))
        .as("written before the cluster was ready")
        .containsExactly("early");
    assertThat(in("n2", "cat %s/b".formatted(DATA))).containsExactly("not");
  }

  @Test
  void a_wiped_node_starts_with_only_the_files_that_it_expects(@TempDir Path logs)
      throws Exception {
    in("n1", "cd %s; mkdir -p d; echo forced > d/g; sync d/g".formatted(DATA));
    in("n2", "cd %s; echo forced > g".formatted(DATA));

    Evidence wiped = Await.result(cluster.wipe(Set.of("n1")));

    assertInstalled(wiped);
    assertThat(wiped.effects().get("n1").seen()).contains(" files are deleted");
    assertThat(isRunning("n1")).isFalse();
    assertInstalled(Await.result(cluster.powerOff(Set.of("n1"))));
    assertInstalled(Await.result(cluster.start(Set.of("n1"))));
    assertThat(in("n1", "ls %s".formatted(DATA))).contains("born").doesNotContain("d", "early");
    assertThat(in("n2", "ls %s".formatted(DATA))).contains("g");
    deployment.collectLogs(logs);
    assertThat(logs.resolve("n1/node.log")).content(UTF_8).contains(DeletedData.line("n1"));
    assertThat(logs.resolve("n2/node.log")).content(UTF_8).doesNotContain("was deleted");
  }

  /** Returns how long ten fsyncs of a program in the node's container take together. */
  private static long millisOfTenSyncs(String node) {
    String program =
        "open my $f, q(>), q(%s/slow); $f->autoflush(1); for (1 .. 10) { print $f 1; $f->sync }"
            .formatted(DATA);
    String script = "date +%s%N; perl -MIO::Handle -e '" + program + "'; date +%s%N";
    List<String> times = in(node, script);
    return (Long.parseLong(times.get(1)) - Long.parseLong(times.get(0))) / 1_000_000;
  }

  @Test
  void a_slow_disk_stays_slow_after_a_restart_until_it_is_healed() {
    assertInstalled(Await.result(cluster.spoil(DiskFault.Kind.SLOW, Set.of("n1"))));
    assertThat(millisOfTenSyncs("n1")).isGreaterThan(1_000);
    Await.until("the other disk is fast", () -> millisOfTenSyncs("n2") < 1_000);

    assertInstalled(Await.result(cluster.kill(Set.of("n1"))));
    assertInstalled(Await.result(cluster.start(Set.of("n1"))));
    assertThat(millisOfTenSyncs("n1")).isGreaterThan(1_000);

    Await.result(cluster.restore(DiskFault.Kind.SLOW, Set.of("n1")));
    Await.until("it is fast again", () -> millisOfTenSyncs("n1") < 1_000);
  }

  @Test
  void a_killed_process_leaves_what_it_wrote_until_the_power_fails() {
    in("n1", "echo not > %s/c".formatted(DATA));
    assertInstalled(Await.result(cluster.kill(Set.of("n1"))));
    assertInstalled(Await.result(cluster.start(Set.of("n1"))));
    assertThat(in("n1", "cat %s/c".formatted(DATA))).containsExactly("not");

    assertInstalled(Await.result(cluster.kill(Set.of("n1"))));
    assertInstalled(Await.result(cluster.powerOff(Set.of("n1"))));
    assertInstalled(Await.result(cluster.start(Set.of("n1"))));

    assertThat(in("n1", "ls %s".formatted(DATA))).doesNotContain("c");
  }

  @Test
  void nothing_is_acknowledged_that_a_power_failure_loses() {
    for (int time = 0; time < 2; time++) {
      for (String node : NODES) {
        in(node, "rm -f %s/numbers /acknowledged".formatted(DATA));
        in(node, "perl -e '%s' >/dev/null 2>&1 &".formatted(quoted()));
      }
      Await.until("writing", () -> NODES.stream().allMatch(node -> acknowledged(node) > 20));

      assertInstalled(Await.result(cluster.powerOff(Set.copyOf(NODES))));
      assertInstalled(Await.result(cluster.start(Set.copyOf(NODES))));

      for (String node : NODES) {
        assertThat(number(node, DATA + "/numbers"))
            .as("the last number that %s kept", node)
            .isGreaterThanOrEqualTo(acknowledged(node));
      }
    }
  }

  @Test
  void a_full_disk_takes_nothing_until_it_has_space_again() {
    assertInstalled(Await.result(cluster.spoil(DiskFault.Kind.FULL, Set.of("n1"))));

    assertThat(in("n1", "head -c 100000 /dev/zero > %s/d || echo full".formatted(DATA)))
        .containsExactly("full");
    assertThat(in("n2", "head -c 100000 /dev/zero > %s/d || echo full".formatted(DATA))).isEmpty();
    assertInstalled(Await.result(cluster.restore(DiskFault.Kind.FULL, Set.of("n1"))));
    assertThat(in("n1", "head -c 100000 /dev/zero > %s/d || echo full".formatted(DATA))).isEmpty();
  }

  @Test
  void a_failed_disk_can_only_be_read_until_the_node_reboots() {
    in("n1", "echo forced > %1$s/e; sync %1$s/e".formatted(DATA));
    assertInstalled(Await.result(cluster.spoil(DiskFault.Kind.EIO, Set.of("n1"))));

    assertThat(in("n1", "cat %1$s/e; echo more >> %1$s/e || echo refused".formatted(DATA)))
        .containsExactly("forced", "refused");
    assertInstalled(Await.result(cluster.restore(DiskFault.Kind.EIO, Set.of("n1"))));
    assertThat(in("n1", "echo more >> %1$s/e; cat %1$s/e".formatted(DATA)))
        .containsExactly("forced", "more");
  }

  @Test
  void a_wipe_of_a_failed_disk_only_kills_the_node() {
    assertInstalled(Await.result(cluster.spoil(DiskFault.Kind.EIO, Set.of("n1"))));

    assertThat(Await.result(cluster.wipe(Set.of("n1"))).status()).isEqualTo(Status.PARTLY);

    assertThat(isRunning("n1")).isFalse();
    assertInstalled(Await.result(cluster.restore(DiskFault.Kind.EIO, Set.of("n1"))));
  }

  @Test
  void a_repaired_disk_does_not_start_a_node_that_another_fault_has_killed() {
    assertInstalled(Await.result(cluster.spoil(DiskFault.Kind.EIO, Set.copyOf(NODES))));
    assertInstalled(Await.result(cluster.kill(Set.of("n1"))));

    assertInstalled(Await.result(cluster.restore(DiskFault.Kind.EIO, Set.copyOf(NODES))));

    assertThat(isRunning("n1")).isFalse();
    assertThat(isRunning("n2")).isTrue();
  }

  /** Its processes have a mount namespace of their own, which begins with a copy of all mounts. */
  @Test
  void a_local_trial_that_begins_meanwhile_does_not_keep_the_disk_of_a_container_in_use()
      throws Exception {
    Needs.root();
    ClusterPlan plan =
        new ClusterPlan("beside-" + NAME, List.of("n1"), 0, "register", Set.of(Capability.POWER));
    try (Deployment local = new LocalEnvironment().launch(new ObserverTarget(), plan)) {
      assertThat(local.cluster().nodes()).hasSize(1);
      assertInstalled(Await.result(cluster.powerOff(Set.of("n1"))));
      assertInstalled(Await.result(cluster.start(Set.of("n1"))));
    }
  }

  private static String quoted() {
    return WRITER.replace("'", "'\\''");
  }

  private static int acknowledged(String node) {
    return number(node, "/acknowledged");
  }

  private static int number(String node, String file) {
    return in(node, "cat %s 2>/dev/null | tail -n 1".formatted(file)).stream()
        .mapToInt(Integer::parseInt)
        .findFirst()
        .orElse(0);
  }

  private static boolean isRunning(String node) {
    return engine.inspectContainerCmd(NAME + "-" + node).exec().getState().getRunning();
  }

  private static List<String> in(String node, String script) {
    return new Exec(engine)
        .run(NAME + "-" + node, Duration.ofSeconds(20), List.of("sh", "-c", script));
  }

  private static void assertInstalled(Evidence evidence) {
    assertThat(evidence.status()).as("%s", evidence).isEqualTo(Status.INSTALLED);
  }
}
