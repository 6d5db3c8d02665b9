package dev.ordeal.harness.target;

import static dev.ordeal.harness.Environments.local;
import static dev.ordeal.harness.Environments.sim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.Event;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.example.till.TillTarget;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The target is a record and the workload a lambda, so both must reach the JVM that simulates. */
class RoleTargetTests {
  @TempDir private Path store;

  private static WorkloadPlan oneSet(String key) {
    return seed ->
        new Workload(
            "one-set",
            Set.of("add", "read"),
            Generators.perKey(1, any -> Generators.uniqueNumbers("add", seed), seed),
            Generators.each(List.of(new Operation("read", key, null))),
            Workloads.set().draw(seed).checker());
  }

  private Trial trial(String nemesis) {
    return Trial.named("roles")
        .target(new TillTarget(2))
        .on(sim())
        .workload(oneSet("k0"))
        .nemesis(nemesis)
        .clients(2)
        .rate(10)
        .timeLimit(Duration.ofSeconds(6))
        .seed(1)
        .store(store);
  }

  private static List<Object> victims(TrialResult result) {
    return result.history().events().stream()
        .filter(Event::isNemesis)
        .<Object>flatMap(
            event -> ((List<?>) ((Map<?, ?>) event.operation().value()).get("nodes")).stream())
        .toList();
  }

  private static void survivesKillsOfTills(Trial trial) throws TrialException {
    TrialResult result = trial.run();

    assertThat(result.verdict().status()).as(result.account()).isEqualTo(Verdict.Status.VALID);
    assertThat(victims(result)).isNotEmpty().isSubsetOf("till1", "till2");
    assertThat(result.history().events())
        .filteredOn(event -> !event.isNemesis())
        .extracting(Event::node)
        .containsOnly("till1", "till2");
  }

  @Test
  @Tag("java")
  void clients_and_faults_go_to_their_role() throws TrialException {
    survivesKillsOfTills(trial("kill:till"));
  }

  @Test
  @Tag("java")
  void the_same_on_real_processes() throws TrialException {
    survivesKillsOfTills(trial("kill:till").on(local()));
  }

  @Test
  @Tag("java")
  void a_ledger_in_memory_does_not_survive_its_kill() throws TrialException {
    TrialResult result = trial("kill:ledger").run();

    assertThat(result.verdict().status()).as(result.account()).isEqualTo(Verdict.Status.INVALID);
    assertThat(victims(result)).containsOnly("ledger");
  }

  /** Reports each folder that it is shown. */
  private record Examiner(String name) implements Target {
    @Override
    public String description() {
      return name;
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
    public List<Violation> examine(Path logs) throws IOException {
      try (Stream<Path> nodes = Files.list(logs)) {
        return nodes
            .filter(Files::isDirectory)
            .sorted()
            .map(node -> new Violation(name, "no logs", node.getFileName().toString()))
            .toList();
      }
    }
  }

  private record Examiners(String name, String description) implements RoleTarget {
    @Override
    public List<Role> roles() {
      return List.of(new Role("a", 2, new Examiner("x")), new Role("b", 1, new Examiner("y")));
    }
  }

  @Test
  void each_role_examines_its_own_nodes() throws IOException {
    for (String node : List.of("a1", "a2", "b")) {
      Files.createDirectory(store.resolve(node));
    }

    assertThat(new Examiners("two", "").examine(store))
        .extracting(each -> each.invariant() + " " + each.observed())
        .containsExactly("x a1", "x a2", "y b");
    assertThat(store.resolve("a1")).isDirectory();
  }

  @Test
  void refuses_what_does_not_fit_the_roles() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> trial("kill:tills"))
        .withMessageEndingWith("ledger, till, till1, till2");
    assertThat(Trial.refusal(trial("pause:n1").plan()))
        .contains("the fault 'pause' aims at n1, but the nodes are ledger till1 till2");
    assertThat(Trial.refusal(trial("kill").nodes(5).plan()))
        .contains("the roles of target till have 3 nodes, not 5: leave out --nodes");
    assertThat(Trial.refusal(trial("walk").clients(1).plan()))
        .contains("a walk needs a client at each node: use --clients 2");
  }

  @Test
  void a_client_finds_the_nodes_of_another_role() {
    HostPort ledger = new HostPort("ledger", 7000);
    Map<String, Map<String, HostPort>> all =
        Map.of(
            "ledger",
            Map.of("port-7000", ledger),
            "till",
            Map.of("port-7001", new HostPort("till", 7001)));

    ClientView view = new Roles(new TillTarget(1)).ofRole(new ClientView("till", "set", all));

    assertThat(view.nodes()).containsExactly("till");
    assertThat(view.address("ledger", "client")).isEqualTo(ledger);
  }
}
