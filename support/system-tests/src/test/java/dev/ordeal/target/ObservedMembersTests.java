package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.target.etcd.EtcdTarget;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Lets nodes leave and join while clients write, and compares the evidence with the members that
 * the other nodes know. The evidence comes from leaders only. {@code ordeal.injections} says how
 * often.
 */
@Tag("docker")
@EnabledIf(value = "isLeaveChosen", disabledReason = "ordeal.faults does not name leave")
class ObservedMembersTests {
  private static final int INJECTIONS = Integer.getInteger("ordeal.injections", 1);
  private static final String FAULTS = System.getProperty("ordeal.faults", "all");
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
  private static final int PATIENCE_SECONDS = 60;

  /** Followers learn of a change a moment after their leader. */
  private static final int FOLLOWERS_SECONDS = 10;

  private static final Path LOGS = Path.of("target", "members");

  private final List<String> disagreements = new ArrayList<>();
  private int unconfirmed;

  /** Asks one node for the members that it knows. */
  private interface Members {
    Set<String> of(HostPort node) throws IOException;
  }

  /** A node's list for its peers, which is another one than that for clients. */
  private static Set<String> etcd(HostPort node) throws IOException {
    Set<String> names = new TreeSet<>();
    get("http://%s:2380/members".formatted(node.host()))
        .forEach(member -> names.add(member.path("name").asString("")));
    return names;
  }

  /** The members of all groups that the node has data of. */
  private static Set<String> paxos(HostPort node) throws IOException {
    Set<String> names = new TreeSet<>();
    for (JsonNode group : get("http://" + node + "/status").path("groups")) {
      group.path("members").forEach(member -> names.add(member.asString("")));
    }
    return names;
  }

  private static JsonNode get(String address) throws IOException {
    try (InputStream answer = URI.create(address).toURL().openStream()) {
      return new ObjectMapper().readTree(answer);
    }
  }

  @Test
  void evidence_of_local_members_is_what_other_nodes_know() throws Exception {
    compare(new LocalEnvironment(), new PaxosTarget(), ObservedMembersTests::paxos);
  }

  @Test
  void evidence_of_docker_members_is_what_other_nodes_know() throws Exception {
    DockerEnvironment docker = new DockerEnvironment();
    Needs.check(
        Prerequisite.DOCKER, EnvironmentException.class, () -> docker.check(new EtcdTarget()));
    compare(docker, new EtcdTarget(), ObservedMembersTests::etcd);
  }

  private void compare(Environment environment, Target target, Members members) throws Exception {

    String name = "members-" + target.name() + "-" + ProcessHandle.current().pid();
    SplittableRandom random = new SplittableRandom(Long.getLong("ordeal.seed", 1));
    try (Deployment deployment = environment.launch(target, new ClusterPlan(name, NODES))) {
      assertThat(holds(() -> result(deployment.ready()), PATIENCE_SECONDS)).as("ready").isTrue();
      Thread load = new Thread(() -> write(deployment), "load");
      load.start();
      for (int i = 0; i < INJECTIONS; i++) {
        String node = NODES.get(random.nextInt(NODES.size()));
        Evidence left = result(deployment.cluster().leave(Set.of(node)));
        check(deployment, members, node, left, false);
        Evidence joined = result(deployment.cluster().join(Set.of(node)));
        check(deployment, members, node, joined, true);
        if (!holds(() -> result(deployment.ready()), PATIENCE_SECONDS)) {
          deployment.collectLogs(LOGS);
          throw new AssertionError("not ready again, %d times; see %s".formatted(i + 1, LOGS));
        }
      }
      load.interrupt();
      load.join();
    }
    System.out.printf(
        "| leave | %s, %s | %d | %d | %d |%n",
        environment.name(), target.name(), INJECTIONS, unconfirmed, disagreements.size());
    assertThat(disagreements).isEmpty();
  }

  private void check(
      Deployment deployment, Members members, String node, Evidence evidence, boolean isMember) {
    if (evidence.status() != Status.INSTALLED) {
      unconfirmed++;
      System.out.println("not confirmed: " + node + ": " + evidence.toJson());
      return;
    }
    for (String other : NODES) {
      if (!other.equals(node)) {
        HostPort address = deployment.addresses("client").get(other);
        if (!holds(() -> members.of(address).contains(node) == isMember, FOLLOWERS_SECONDS)) {
          disagreements.add("%s says otherwise than %s".formatted(other, evidence.toJson()));
          System.out.println(disagreements.get(disagreements.size() - 1));
        }
      }
    }
  }

  private interface Condition {
    boolean holds() throws IOException;
  }

  private static boolean holds(Condition condition, int seconds) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (System.nanoTime() < deadline) {
      try {
        if (condition.holds()) {
          return true;
        }
        Thread.sleep(100);
      } catch (IOException busy) {
        // It is asked again.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return false;
  }

  private static void write(Deployment deployment) {
    List<Client> clients = NODES.stream().map(node -> deployment.client(0, node)).toList();
    try {
      for (long i = 0; ; i++) {
        Client client = clients.get((int) (i % clients.size()));
        client.invoke(new Operation("write", "k" + i % 8, i)).toCompletableFuture().get();
        Thread.sleep(5);
      }
    } catch (InterruptedException ended) {
      clients.forEach(Client::close);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  static boolean isLeaveChosen() {
    return List.of(FAULTS.split(",")).stream().anyMatch(Set.of("all", "leave")::contains);
  }
}
