package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.docker.BeaconClient;
import dev.ordeal.environments.docker.BeaconTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.ForkedDockerHarness;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of containers that Compose has made, judged by what the nodes hear of each other. */
@Tag("docker")
class ComposeTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Grudge N3_ALONE =
      Grudge.between(List.of(List.of("n1", "n2"), List.of("n3")));

  private static DockerClient engine;
  private static Path file;
  private static OwnProject project;
  private static Map<String, HostPort> addresses;

  @BeforeAll
  static void start_a_project() throws Exception {
    engine = TestEngine.engine();
    file = Path.of(BeaconTarget.class.getResource("beacons.yml").toURI());
    Needs.tool(Prerequisite.COMPOSE, EnvironmentException.class, ComposeFiles::program);
    project = OwnProject.next(engine);
    TestEngine.up(file, project);
    Await.until("the beacons listen", ComposeTests::canBeJoined);
  }

  private static boolean canBeJoined() {
    try (Deployment joined = join(project.name(), Set.of())) {
      addresses = joined.addresses("client");
      return true;
    } catch (EnvironmentException notYet) {
      return false;
    }
  }

  @AfterAll
  static void remove_it() throws Exception {
    if (project != null) {
      project.remove();
      assertThat(containersOf(project.name())).isEmpty();
      assertThat(new DockerCleanup(engine).networksWith(label(project.name()))).isEmpty();
    }
  }

  private static String label(String name) {
    return ProjectContainers.PROJECT + "=" + name;
  }

  private static List<Container> containersOf(String name) {
    return new DockerCleanup(engine).containersWith(label(name));
  }

  private static DockerEnvironment docker(String setting, Object value, String services) {
    return new DockerEnvironment()
        .with(Map.of(setting, value.toString(), DockerEnvironment.SERVICES, services));
  }

  private static Deployment join(String name, Set<Capability> faults) throws EnvironmentException {
    String trial = (faults.contains(Capability.PAUSE) ? "pauses-" : "joins-") + name;
    return docker(DockerEnvironment.PROJECT, name, "n1,n2,n3")
        .launch(new BeaconTarget(), new ClusterPlan(trial, NODES, 0, "register", faults));
  }

  private static Evidence installed(CompletionStage<Evidence> fault) {
    Evidence evidence = fault.toCompletableFuture().join();
    assertThat(evidence.status()).as("%s", evidence).isEqualTo(Status.INSTALLED);
    return evidence;
  }

  private static Map<String, Integer> heard(String node) {
    try {
      return new BeaconClient(addresses.get(node)).heard();
    } catch (UncheckedIOException notYet) {
      return Map.of();
    }
  }

  private static void awaitBeats(String node, String peer) {
    int before = heard(node).getOrDefault(peer, 0);
    Await.until(node + " hears " + peer, () -> heard(node).getOrDefault(peer, 0) > before + 5);
  }

  private static String startOfOther() throws EnvironmentException {
    return ProjectContainers.containers(project.name(), List.of("other"))
        .get(0)
        .getContainerInfo()
        .getState()
        .getStartedAt();
  }

  private static void assertAsBefore() {
    for (String node : NODES) {
      NODES.stream().filter(peer -> !peer.equals(node)).forEach(peer -> awaitBeats(node, peer));
      assertThat(new BeaconClient(addresses.get(node)).ask("PING")).isEqualTo(node + "\n");
    }
    String trial = Labels.TRIAL + "=joins-" + project.name();
    DockerCleanup all = new DockerCleanup(engine);
    Await.until(
        "nothing of the trial is left",
        () -> all.containersWith(trial).isEmpty() && all.volumesWith(trial).isEmpty());
  }

  @Test
  void a_partition_holds_across_restarts_and_ends_with_the_trial() throws Exception {
    String other = startOfOther();
    try (Deployment joined = join(project.name(), Set.of(Capability.PARTITION, Capability.KILL))) {
      Cluster cluster = joined.cluster();
      // The engine would give the lower of the two addresses to the node that starts first.
      List<String> down =
          NODES.stream()
              .sorted(Comparator.comparing(node -> addresses.get(node).host()))
              .filter(node -> !node.equals("n1"))
              .toList();
      installed(cluster.kill(Set.of("n3")));
      assertThat(installed(cluster.cut(N3_ALONE)).effects().get("n3").status())
          .isEqualTo(Status.UNOBSERVED);
      installed(cluster.kill(Set.of("n2")));
      installed(cluster.start(Set.of(down.get(1))));
      Evidence started = installed(cluster.start(Set.of(down.get(0))));

      assertThat(started.effects().get(down.get(0)).seen()).contains("deaf to");
      awaitBeats("n2", "n1");
      assertThat(heard("n2")).containsEntry("n3", 0);
      assertThat(heard("n3")).containsEntry("n1", 0).containsEntry("n2", 0);
      assertThat(joined.endings()).isEmpty();
      assertThatThrownBy(() -> join(project.name(), Set.of(Capability.PAUSE)))
          .hasMessageContaining("is in use by the trial joins-");
      installed(cluster.pause(Set.of("n1")));
      installed(cluster.kill(Set.of("n2")));
    }
    assertAsBefore();
    assertThat(startOfOther()).isEqualTo(other);
  }

  @Test
  void a_service_that_is_no_node_takes_a_side() throws Exception {
    ClusterPlan plan =
        new ClusterPlan(
            "joins-" + project.name(),
            List.of("n1", "n2"),
            0,
            "register",
            Set.of(Capability.PARTITION));
    try (Deployment joined =
        docker(DockerEnvironment.PROJECT, project.name(), "n1,n2")
            .launch(new BeaconTarget(), plan)) {
      Evidence cut =
          installed(joined.cluster().cut(Grudge.between(List.of(List.of("n1"), List.of("n2")))));
      int fromService = heard("n1").get("n3");
      int toService = heard("n3").get("n1");
      awaitBeats("n2", "n3");
      awaitBeats("n3", "n2");

      assertThat(heard("n1")).containsEntry("n3", fromService);
      assertThat(heard("n3")).containsEntry("n1", toService);
      assertThat(cut.effects().get("n1").seen()).contains("cut from n3", "0 of 3 probes left");
      assertThat(joined.notes()).singleElement().asString().endsWith("n3, other");
      installed(joined.cluster().mend());
      awaitBeats("n1", "n3");
      awaitBeats("n3", "n1");
    }
  }

  @Test
  void delay_and_loss_are_measured() throws Exception {
    try (Deployment joined = join(project.name(), Set.of(Capability.DELAY, Capability.LOSS))) {
      for (Impairment each :
          List.of(
              new Impairment(
                  Impairment.Kind.DELAY,
                  List.of("n2"),
                  Impairment.Way.BOTH,
                  1_000_000,
                  200_000_000,
                  0),
              new Impairment(
                  Impairment.Kind.LOSS, List.of("n2"), Impairment.Way.BOTH, 500_000, 0, 0))) {
        installed(joined.cluster().impair(each));
        installed(joined.cluster().unimpair(each));
      }
    }
  }

  @Tag("nightly")
  @Test
  void a_node_that_its_restart_policy_starts_gets_its_rules_again() throws Exception {
    try (Deployment joined = join(project.name(), Set.of(Capability.PARTITION))) {
      installed(joined.cluster().cut(N3_ALONE));
      new BeaconClient(addresses.get("n3")).ask("EXIT");

      Await.until("its exit is noticed", () -> !joined.endings().isEmpty());
      Await.until(
          "it runs and hears nothing",
          () -> {
            Map<String, Integer> before = heard("n3");
            awaitBeats("n1", "n2");
            return !before.isEmpty() && before.equals(heard("n3"));
          });
      assertThat(joined.endings().get(0)).startsWith("n3 exited by itself with exit code 3");
      installed(joined.cluster().mend());
    }
    assertAsBefore();
  }

  /** Injects faults into a project, starts another one, and waits to be killed. */
  static final class Harness {
    private Harness() {}

    @SuppressWarnings("SystemOut")
    public static void main(String[] arguments) throws Exception {
      Cluster cluster = join(arguments[0], Set.of(Capability.PARTITION)).cluster();
      installed(cluster.cut(N3_ALONE));
      installed(cluster.pause(Set.of("n1")));
      installed(cluster.kill(Set.of("n2")));
      OwnProject own = OwnProject.next(DockerEngine.find().client());
      TestEngine.up(Path.of(arguments[1]), own);
      System.out.println("started " + own.name());
      Thread.currentThread().join();
    }
  }

  @Test
  @Tag("alone")
  void what_a_killed_harness_did_is_undone(@TempDir Path folder) throws Exception {
    Path small =
        Files.writeString(
            folder.resolve("compose.yml"),
            """
            services:
              a: {image: "debian:bookworm-slim", command: sleep infinity, volumes: ["data:/data"]}
            volumes: {data: {}}
            """);
    Process harness =
        ForkedDockerHarness.start(Harness.class, Map.of(), project.name(), small.toString());
    String own;
    try {
      List<String> said = new ArrayList<>();
      own =
          harness
              .inputReader(UTF_8)
              .lines()
              .filter(line -> said.add(line) && line.startsWith("started "))
              .findFirst()
              .orElseThrow(() -> new AssertionError(String.join("\n", said)))
              .substring("started ".length());
      assertThat(containersOf(own)).hasSize(1);
    } finally {
      harness.destroyForcibly().waitFor();
    }

    // Leave the leftovers of other tests for them to find.
    for (Leftover each : new DockerEnvironment().leftovers()) {
      if (each.words().contains(project.name()) || each.words().contains(own)) {
        each.remove();
      }
    }

    assertAsBefore();
    assertThat(containersOf(own)).isEmpty();
    assertThat(new DockerCleanup(engine).volumesWith(label(own))).isEmpty();
  }

  @Test
  void services_of_inactive_profiles_are_left_out(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve(".env"), "COMPOSE_PROFILES=one,two\n");
    String yaml =
        "services: {a: {image: i}, b: {image: i, profiles: [two]}, c: {image: i, profiles: [six]}}";
    Path compose = Files.writeString(folder.resolve("compose.yml"), yaml);

    assertThat(new ComposeFiles(List.of(compose)).services()).containsOnlyKeys("a", "b");
  }

  @Test
  void what_cannot_be_done_is_refused_by_name() {
    Trial trial = Trial.named("refused").target(new BeaconTarget());

    assertThat(Trial.refusal(trial.on(docker(DockerEnvironment.COMPOSE, file, "n1,n4")).plan()))
        .hasValueSatisfying(why -> assertThat(why).contains("unknown service 'n4'"));
    assertThat(Trial.refusal(trial.on(docker(DockerEnvironment.COMPOSE, "no.yml", "a")).plan()))
        .contains("cannot read no.yml: there is no such file");
    Trial joins = trial.on(docker(DockerEnvironment.PROJECT, project.name(), "n1,n2,n3"));
    assertThat(joins.plan().nodes()).isEqualTo(3);
    assertThat(Trial.refusal(joins.nemesis("power").plan()))
        .contains(
            "the fault 'power' needs 'power', which the environment 'docker' cannot do to containers of Compose");
  }
}
