package dev.ordeal.target;

import static dev.ordeal.harness.Environments.docker;
import static dev.ordeal.harness.Environments.local;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Unready;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A trial that joins a cluster neither sees nor changes what is there, even under the same key. */
@Tag("docker")
@Tag("nightly")
class RunNamesTests {
  private static final List<String> NODES = List.of("n1");

  private static Deployment launch(Environment environment, Target target, String workload)
      throws Exception {
    if (environment instanceof DockerEnvironment) {
      Needs.check(Prerequisite.DOCKER, EnvironmentException.class, () -> environment.check(target));
    }
    String cluster = "names-" + target.name() + "-" + ProcessHandle.current().pid();
    return environment.launch(target, new ClusterPlan(cluster, NODES, 0, workload));
  }

  private static ClientView view(Deployment deployment, Target target, String workload) {
    Map<String, HostPort> ports = new HashMap<>();
    target.ports().stream()
        .filter(port -> port.role() == Port.Role.CLIENT)
        .forEach(port -> ports.put(port.name(), deployment.addresses(port.name()).get("n1")));
    return new ClientView("n1", workload, Map.of("n1", ports));
  }

  private static Object execute(Target target, ClientView view, Operation operation)
      throws InterruptedException {
    for (int attempt = 0; ; attempt++) {
      Optional<String> problem = Unready.ask(() -> target.ready(view)).toCompletableFuture().join();
      if (problem.isEmpty()) {
        try (Client client = target.client(operation.value() == null ? 1 : 0, view)) {
          Completion completion = client.invoke(operation).toCompletableFuture().join();
          if (completion.type() == EventType.OK) {
            return completion.value();
          }
          problem = Optional.of(completion.error());
        }
      }
      assertThat(attempt).as(problem.get()).isLessThan(300);
      Thread.sleep(500);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "nats, register, write",
    "postgres, register, write",
    "galera, register, write",
    "kafka, set, add"
  })
  void each_trial_has_its_own_data(String name, String workload, String change) throws Exception {
    JoiningTarget usual = (JoiningTarget) Registry.load().target(name);
    try (Deployment deployment =
        launch(name.equals("kafka") ? local() : docker(), usual, workload)) {
      ClientView view = view(deployment, usual, workload);
      List<Target> users = List.of(usual, usual.joining(), usual.joining());
      for (int i = 0; i < users.size(); i++) {
        execute(users.get(i), view, new Operation(change, "k", (long) i));
      }

      for (int i = 0; i < users.size(); i++) {
        Object read = execute(users.get(i), view, new Operation("read", "k", null));
        assertThat(read instanceof List<?> all ? Set.copyOf(all) : Set.of(read))
            .isEqualTo(Set.of((long) i));
      }
      assertThat(users.get(1).leaders(view).toCompletableFuture().join())
          .isEqualTo(usual.leaders(view).toCompletableFuture().join());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos", "zookeeper"})
  void a_request_is_not_taken_for_one_of_an_earlier_trial(String name) throws Exception {
    JoiningTarget usual = (JoiningTarget) Registry.load().target(name);
    try (Deployment deployment = launch(local(), usual, "register")) {
      ClientView view = view(deployment, usual, "register");
      execute(usual.joining(), view, new Operation("write", "k", 1L));
      Target later = usual.joining();
      execute(later, view, new Operation("write", "k", 2L));

      assertThat(execute(later, view, new Operation("read", "k", null))).isEqualTo(2L);
    }
  }
}
