package dev.ordeal.environments.real;

import static dev.ordeal.nemesis.DiskFault.Kind.EIO;
import static dev.ordeal.nemesis.DiskFault.Kind.FLIP;
import static dev.ordeal.nemesis.DiskFault.Kind.FULL;
import static dev.ordeal.nemesis.DiskFault.Kind.SLOW;
import static dev.ordeal.nemesis.Evidence.Status.INSTALLED;
import static dev.ordeal.nemesis.Evidence.Status.PARTLY;
import static dev.ordeal.nemesis.Evidence.Status.REFUSED;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.real.RealNode.State;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.nemesis.Skew;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * What faults do alike to processes and containers. The nodes are scripted, since real ones cannot
 * be made to wait or fail at a chosen step; the tests of both environments use real ones.
 */
class RealClusterTests {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Set<String> N1 = Set.of("n1");
  private static final Set<String> TWO = Set.of("n1", "n2");

  private final ScriptedNode n1 = new ScriptedNode("n1");
  private final ScriptedNode n2 = new ScriptedNode("n2");
  private final ScriptedNode n3 = new ScriptedNode("n3");

  /** The nodes that were asked for leaders, and the changes of links and members. */
  private final List<String> calls = new CopyOnWriteArrayList<>();

  private volatile boolean linksFail;

  private final RealCluster cluster =
      new RealCluster(
          new Agreeing(),
          Stream.of(n1, n2, n3).map(RealClusterTests::prepared).toList(),
          List.of(NODES),
          Optional.of(new RealLinks(new Links(), new Links(), /* includeClients= */ false)),
          RealCluster.capabilitiesWith(),
          Throwable::getMessage);

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void a_failed_cut_is_refused_even_if_it_names_no_node() {
    linksFail = true;

    assertThat(cluster.cut(new Grudge(Map.of())).toCompletableFuture().join().status())
        .isEqualTo(Evidence.Status.REFUSED);
  }

  @Test
  void an_unknown_node_refuses_the_whole_injection() {
    Set<String> nodes = Set.of("n1", "n9");
    Impairment delay =
        new Impairment(
            Impairment.Kind.DELAY, List.copyOf(nodes), Impairment.Way.BOTH, 1_000_000, 1, 0);

    for (CompletionStage<Evidence> injection :
        List.of(
            cluster.kill(nodes),
            cluster.spoil(SLOW, nodes),
            cluster.wipe(nodes),
            cluster.leave(nodes),
            cluster.join(nodes),
            cluster.impair(delay),
            cluster.cut(new Grudge(Map.of("n1", Set.of("n9")))))) {
      assertThat(await(injection))
          .isEqualTo(
              Evidence.same(nodes, REFUSED, "nothing was changed: the cluster has no node n9"));
    }
    assertThat(ofN1(cluster.cut(new Grudge(Map.of("n1", Set.of(Grudge.clientsOf("n2")))))).seen())
        .endsWith("no node clients of n2");
    assertThat(n1.actions).isEmpty();
    assertThat(calls).isEmpty();
  }

  @Test
  void the_nodes_of_one_fault_are_hit_at_the_same_moment() {
    CyclicBarrier all = new CyclicBarrier(3);
    Stream.of(n1, n2, n3).forEach(node -> node.before.put("power off", all::await));

    Evidence evidence = await(cluster.powerOff(Set.copyOf(NODES)));

    assertThat(evidence.effects().keySet()).containsExactlyElementsOf(NODES);
    assertThat(evidence.effects().values())
        .containsOnly(new Effect(INSTALLED, "power off; what was not synced to disk is lost"));
  }

  @Test
  void a_slow_start_delays_only_later_actions_on_its_node() throws Exception {
    SynchronousQueue<Boolean> proceed = new SynchronousQueue<>();
    n1.before.put("start", proceed::take);
    CompletionStage<Evidence> start = cluster.start(N1);
    CompletionStage<Evidence> kill = cluster.kill(N1);

    assertThat(await(cluster.mend()).status()).isEqualTo(INSTALLED);
    assertThat(await(cluster.kill(Set.of("n2"))).status()).isEqualTo(INSTALLED);
    assertThat(await(cluster.leaders())).containsEntry("all", "n1");
    proceed.put(true);

    await(start);
    await(kill);
    assertThat(n1.actions).containsExactly("start", "kill");
  }

  @Test
  void a_failure_on_one_node_does_not_hide_what_happened_to_the_others() {
    n2.before.put("fill", failing("no such device"));

    assertThat(await(cluster.spoil(FULL, TWO)).effects())
        .containsEntry("n1", new Effect(INSTALLED, "a new file found no space"))
        .containsEntry("n2", new Effect(REFUSED, "failed: no such device"));
    assertThat(await(cluster.kill(TWO)).status()).isEqualTo(INSTALLED);
  }

  @Test
  void closing_interrupts_the_current_action_and_refuses_all_later_ones() {
    n1.before.put("start", new SynchronousQueue<>()::take);
    CompletionStage<Evidence> current = cluster.start(N1);
    CompletionStage<Evidence> waiting = cluster.kill(N1);

    cluster.close();

    assertThat(List.of(current, waiting, cluster.pause(N1), cluster.wipe(N1), cluster.mend()))
        .extracting(RealClusterTests::ofN1)
        .containsOnly(new Effect(REFUSED, "the cluster is closed"));
    assertThat(await(cluster.leaders())).isEmpty();
    assertThat(n1.actions).isEmpty();
  }

  @Test
  void only_running_nodes_are_asked_for_leaders_and_a_paused_one_can_lead() {
    n1.state = State.PAUSED;
    n2.state = State.ENDED;

    assertThat(await(cluster.leaders())).isEqualTo(Map.of("all", "n1"));
    assertThat(calls).containsExactly("n3");

    n1.state = State.ENDED;
    assertThat(await(cluster.leaders())).isEmpty();
  }

  @Test
  void a_paused_node_is_neither_started_nor_shut_down_nor_upgraded() {
    await(cluster.spoil(SLOW, N1));
    await(cluster.pause(N1));

    assertThat(ofN1(cluster.start(N1)))
        .isEqualTo(new Effect(REFUSED, "is paused: resume it instead"));
    assertThat(ofN1(cluster.shutDown(N1)).status()).isEqualTo(REFUSED);
    assertThat(ofN1(cluster.upgrade(N1)).status()).isEqualTo(REFUSED);
    assertThat(ofN1(cluster.killProgram("a", N1)).status()).isEqualTo(REFUSED);
    assertThat(ofN1(cluster.startProgram("a", N1)).status()).isEqualTo(PARTLY);
    assertThat(n1.actions).containsExactly("limit 4", "pause");

    assertThat(ofN1(cluster.resume(N1))).isEqualTo(new Effect(INSTALLED, "resume; start a"));
    assertThat(ofN1(cluster.resume(N1)).seen()).isEqualTo("resume");
  }

  @Test
  void a_node_without_a_process_has_nothing_to_pause_and_nothing_to_heal() {
    n1.state = State.ENDED;

    assertThat(ofN1(cluster.pause(N1)))
        .isEqualTo(new Effect(REFUSED, "has no process: exit code 3"));
    assertThat(ofN1(cluster.killProgram("a", N1)).status()).isEqualTo(REFUSED);
    assertThat(ofN1(cluster.resume(N1)).status()).isEqualTo(INSTALLED);
    assertThat(ofN1(cluster.startProgram("a", N1)).status()).isEqualTo(INSTALLED);
    assertThat(n1.actions).isEmpty();
  }

  @Test
  void the_next_version_is_installed_after_the_process_has_ended() {
    assertThat(ofN1(cluster.upgrade(N1)))
        .isEqualTo(new Effect(INSTALLED, "shut down; has the files of the next version"));
    assertThat(n1.actions).containsExactly("shut down", "install");
  }

  @Test
  void a_repair_starts_a_node_that_has_exited_unless_a_fault_holds_it_down() {
    n1.state = State.ENDED;
    n2.state = State.ENDED;
    await(cluster.kill(Set.of("n2")));

    assertThat(await(cluster.restore(FULL, Set.copyOf(NODES))).effects().values())
        .extracting(Effect::seen)
        .containsExactly(
            "it has space again; start",
            "it has space again; no process had to be started",
            "it has space again; no process had to be started");
    assertThat(ofN1(cluster.restore(EIO, TWO)).seen())
        .isEqualTo("the file system is repaired; start");
    assertThat(n1.actions).containsExactly("free", "start", "kill", "recover", "start");
    assertThat(n2.actions).contains("recover").doesNotContain("start");
  }

  @Test
  void the_disk_of_a_process_that_survives_its_kill_is_left_alone() {
    n1.survivesKill = true;

    assertThat(ofN1(cluster.restore(EIO, N1))).isEqualTo(new Effect(REFUSED, "survived"));
    assertThat(ofN1(cluster.wipe(N1))).isEqualTo(new Effect(REFUSED, "survived"));
    assertThat(n1.actions).isEmpty();
  }

  @Test
  void a_wipe_that_cannot_delete_says_that_it_has_killed() {
    assertThat(ofN1(cluster.wipe(N1)))
        .isEqualTo(new Effect(INSTALLED, "kill; 2 files are deleted"));

    n1.before.put("erase", failing("read-only"));
    assertThat(ofN1(cluster.wipe(N1)))
        .isEqualTo(new Effect(PARTLY, "kill; cannot reset its data directory: read-only"));
  }

  @Test
  void a_limit_that_ends_with_the_process_is_set_again_whatever_starts_the_node() {
    n1.state = State.ENDED;
    n2.keepsWriteLimit = true;
    assertThat(ofN1(cluster.spoil(SLOW, TWO)).status()).isEqualTo(Evidence.Status.UNOBSERVED);

    assertThat(ofN1(cluster.join(N1)).status()).isEqualTo(INSTALLED);
    await(cluster.kill(TWO));
    await(cluster.start(TWO));
    await(cluster.restore(SLOW, TWO));
    await(cluster.start(TWO));

    assertThat(n1.actions)
        .containsExactly("start", "limit 4", "kill", "start", "limit 4", "limit 0", "start");
    assertThat(n2.actions).containsExactly("limit 4", "kill", "start", "limit 0", "start");
  }

  @Test
  void a_fault_for_which_nothing_is_prepared_is_refused_and_changes_nothing() {
    try (RealCluster bare =
        new RealCluster(
            new Agreeing(),
            List.of(new NodeParts(n1, view(n1))),
            List.of(List.of("n1")),
            Optional.empty(),
            Set.of(Capability.KILL),
            Throwable::getMessage)) {
      assertThat(
              List.of(
                  bare.cut(new Grudge(Map.of())),
                  bare.upgrade(N1),
                  bare.wipe(N1),
                  bare.powerOff(N1),
                  bare.skew(new Skew(Skew.Kind.WALL, List.of("n1"), 1, 0)),
                  cluster.spoil(FLIP, N1)))
          .extracting(RealClusterTests::ofN1)
          .allMatch(effect -> effect.status() == REFUSED && !effect.seen().startsWith("failed"));
    }
    assertThat(n1.actions).isEmpty();
  }

  private static NodeParts prepared(ScriptedNode node) {
    return new NodeParts(
        node,
        view(node),
        Optional.of(node),
        Optional.empty(),
        Optional.of(() -> node.act("install", node.state)),
        Optional.of(() -> {
          node.act("erase", node.state);
          return 2;
        }));
  }

  private static ClientView view(ScriptedNode node) {
    return new ClientView(node.node(), "register", Map.of(node.node(), Map.of()));
  }

  private static Callable<?> failing(String why) {
    return () -> {
      throw new IllegalStateException(why);
    };
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static Effect ofN1(CompletionStage<Evidence> injection) {
    return await(injection).effects().get("n1");
  }

  private final class Links implements RealLinks.Cuts, RealLinks.Impairments {
    @Override
    public Evidence cut(Grudge grudge) {
      return changed();
    }

    @Override
    public Evidence begin(Impairment impairment) {
      return changed();
    }

    @Override
    public Evidence end(Impairment impairment) {
      return changed();
    }

    private Evidence changed() {
      if (linksFail) {
        throw new IllegalStateException("the links are gone");
      }
      calls.add("links");
      return Evidence.same(NODES, INSTALLED, "changed");
    }
  }

  /** Its nodes are always ready, and agree that all are members and that n1 leads. */
  private final class Agreeing implements Target {
    @Override
    public String name() {
      return "agreeing";
    }

    @Override
    public String description() {
      return "a target that is only asked";
    }

    @Override
    public List<Port> ports() {
      return List.of();
    }

    @Override
    public Launch launch(NodeView view) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Client client(int process, ClientView view) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Boolean> ready(ClientView view) {
      return completedFuture(true);
    }

    @Override
    public CompletionStage<Map<String, String>> leaders(ClientView view) {
      calls.add(view.node());
      return completedFuture(Map.of("all", "n1"));
    }

    @Override
    public CompletionStage<Boolean> changeMembers(
        ClientView view, long number, List<String> members) {
      calls.add("members");
      return completedFuture(true);
    }

    @Override
    public CompletionStage<Map<String, Set<String>>> members(ClientView view) {
      return completedFuture(Map.of("all", Set.copyOf(NODES)));
    }
  }
}
