package dev.ordeal.environments.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.docker.BeaconClient;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.ForkedDockerHarness;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.Await;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster on three machines, and what its faults claim, seen by the nodes and engines themselves.
 * {@code .ci/several-machines} makes the machines; their clocks are far apart.
 */
@Tag("docker")
class SeveralMachinesTests {
  private static final String ENGINES = System.getenv("ORDEAL_ENGINES");
  private static final String NAME = "machines-" + ProcessHandle.current().pid();
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
  private static final long DELAY_MILLIS = 400;

  private static List<Engine> engines;
  private static Machines machines;
  private static Deployment deployment;
  private static Cluster cluster;

  @BeforeAll
  static void launch() throws EnvironmentException {
    Needs.that(
        Prerequisite.SEVERAL_ENGINES,
        ENGINES != null,
        "ORDEAL_ENGINES names no engines; see .ci/several-machines");
    engines = new ArrayList<>();
    for (EngineAddress address : EngineAddress.list(ENGINES)) {
      engines.add(address.connect());
    }
    machines = new Machines(engines, NODES);
    deployment =
        environment()
            .launch(
                new BeaconTarget(),
                new ClusterPlan(NAME, NODES, 0, "register", Set.of(Capability.POWER)));
    cluster = deployment.cluster();
    Await.until("ready", () -> Await.result(deployment.ready()));
  }

  @AfterAll
  static void close() throws Exception {
    if (deployment != null) {
      deployment.close();
      assertNothingLeft(NAME);
    }
  }

  private static DockerEnvironment environment() {
    return new DockerEnvironment().with(Map.of(DockerEnvironment.ENGINES, ENGINES));
  }

  @BeforeEach
  void heal() {
    assertInstalled(Await.result(cluster.start(Set.copyOf(NODES))));
    assertInstalled(Await.result(cluster.mend()));
  }

  @Test
  void each_engine_runs_its_nodes() {
    assertThat(cluster.machines())
        .containsExactly(List.of("n1", "n4"), List.of("n2"), List.of("n3"));
    assertThat(running(0)).containsExactlyInAnyOrder("n1", "n4");
    assertThat(running(1)).containsExactly("n2");
    assertThat(running(2)).containsExactly("n3");
  }

  @Test
  void the_link_between_two_machines_is_cut_and_no_other() {
    assertInstalled(
        Await.result(cluster.cut(Grudge.between(List.of(List.of("n1", "n4"), List.of("n2"))))));

    assertDeaf("n2", "n1");
    assertDeaf("n4", "n2");
    for (String other : List.of("n1", "n2", "n4")) {
      assertHears("n3", other);
      assertHears(other, "n3");
    }
    assertHears("n1", "n4");
    assertInstalled(Await.result(cluster.mend()));
    assertHears("n2", "n1");
    assertHears("n4", "n2");
  }

  @Test
  void a_delay_is_measured_although_clocks_are_apart() {
    Impairment delay =
        new Impairment(
            Impairment.Kind.DELAY,
            List.of("n2"),
            Impairment.Way.BOTH,
            1_000_000,
            Duration.ofMillis(DELAY_MILLIS).toNanos(),
            0);

    assertInstalled(Await.result(cluster.impair(delay)));
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThat(connectMillis("n1", "n2")).isGreaterThanOrEqualTo(2 * DELAY_MILLIS);
    }

    assertInstalled(Await.result(cluster.unimpair(delay)));
    Await.until("no delay", () -> connectMillis("n1", "n2") < DELAY_MILLIS);
  }

  @Test
  void a_machine_that_loses_its_power_comes_back_with_its_nodes_addresses() {
    Set<String> machine = Set.copyOf(cluster.machines().get(0));
    machine.forEach(node -> in(node, "echo lost > %s/lost".formatted(DockerNodeView.DATA)));

    assertInstalled(Await.result(cluster.powerOff(machine)));
    assertThat(running(0)).isEmpty();
    assertThat(running(1)).containsExactly("n2");
    assertThat(running(2)).containsExactly("n3");

    assertInstalled(Await.result(cluster.start(machine)));
    assertThat(running(0)).containsExactlyInAnyOrder("n1", "n4");
    for (String node : machine) {
      assertThat(in(node, "ls " + DockerNodeView.DATA)).doesNotContain("lost");
      assertHears(node, "n3");
      assertHears("n3", node);
    }
  }

  @Test
  void what_a_killed_harness_left_is_removed_from_every_machine() throws Exception {
    String dead = "dead-" + NAME;
    Process harness = ForkedDockerHarness.start(Map.of(), dead);
    try {
      assertThat(harness.inputReader(UTF_8).lines().anyMatch("launched"::equals)).isTrue();
    } finally {
      harness.destroyForcibly().waitFor();
    }
    assertThat(containers(0, dead)).isNotEmpty();
    assertThat(containers(1, dead)).isNotEmpty();

    for (Leftover leftover : environment().leftovers()) {
      leftover.remove();
    }

    assertNothingLeft(dead);
  }

  private static void assertNothingLeft(String trial) throws InterruptedException {
    String label = Labels.TRIAL + "=" + trial;
    for (int i = 0; i < engines.size(); i++) {
      DockerCleanup cleanup = new DockerCleanup(engines.get(i).client());
      assertThat(containers(i, trial)).isEmpty();
      assertThat(cleanup.volumesWith(label)).isEmpty();
      // A swarm takes a moment to tell all machines that a network is gone.
      for (int tries = 0; tries < 30 && !cleanup.networksWith(label).isEmpty(); tries++) {
        Thread.sleep(1_000);
      }
      assertThat(cleanup.networksWith(label)).isEmpty();
    }
  }

  private static List<String> containers(int machine, String trial) {
    return new DockerCleanup(engines.get(machine).client())
        .containers(Map.of(Labels.TRIAL, trial)).stream().map(DockerCleanup::name).toList();
  }

  /** Returns the nodes whose processes an engine runs, as it says itself. */
  private static List<String> running(int machine) {
    return engines
        .get(machine)
        .client()
        .listContainersCmd()
        .withLabelFilter(Map.of(Labels.TRIAL, NAME, Labels.ROLE, Labels.PROCESS))
        .exec()
        .stream()
        .map(container -> container.getLabels().get(Labels.NODE))
        .toList();
  }

  /** More beats come through. */
  private static void assertHears(String receiver, String sender) {
    int before = heard(receiver, sender);
    Await.until(receiver + " hears " + sender, () -> heard(receiver, sender) > before);
  }

  /** While the receiver goes round its loop many times, no beat of the sender comes through. */
  private static void assertDeaf(String receiver, String sender) {
    int before = heard(receiver, sender);
    for (int asked = 0; asked < 100; asked++) {
      assertThat(heard(receiver, sender)).isEqualTo(before);
    }
  }

  private static int heard(String receiver, String sender) {
    return ((BeaconClient) deployment.client(0, receiver)).heard().get(sender);
  }

  /** Returns how long a connection takes, by the clock of the node that opens it. */
  private static long connectMillis(String from, String to) {
    String address = TestEngine.address(machines.of(to).client(), NAME, to);
    String micros =
        in(
                from,
                "bash -c 'a=$EPOCHREALTIME; : >/dev/tcp/%s/7000; b=$EPOCHREALTIME; echo $((${b/./} - ${a/./}))'"
                    .formatted(address))
            .get(0);
    return Long.parseLong(micros) / 1_000;
  }

  private static List<String> in(String node, String script) {
    return new Exec(machines.of(node).client())
        .run(NAME + "-" + node, Duration.ofSeconds(20), List.of("sh", "-c", script));
  }

  private static void assertInstalled(Evidence evidence) {
    assertThat(evidence.status()).as("%s", evidence).isEqualTo(Status.INSTALLED);
  }
}
