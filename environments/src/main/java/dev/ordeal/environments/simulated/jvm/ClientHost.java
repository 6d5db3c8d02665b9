package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.Unready;
import dev.ordeal.harness.target.CheckedTarget;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.Operation;
import dev.ordeal.simulator.Host;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The host on which clients run, and the questions that the harness asks nodes. */
final class ClientHost {
  private static final Log LOG = Log.of(ClientHost.class);

  /** A paused node never answers, so questions need a limit. */
  private static final long ANSWER_NANOS = 2_000_000_000L;

  private static final Optional<String> NO_ANSWER = Optional.of("no answer within 2 s");

  private final SimulationLoop loop;
  private final Host host;
  private final Target target;
  private final Map<String, Host> nodes;
  private final String workload;
  private boolean broken;

  /**
   * Creates the host.
   *
   * @param target with classes that were loaded for this simulation
   */
  ClientHost(
      SimulationLoop loop, Host host, Target target, Map<String, Host> nodes, String workload) {
    this.loop = loop;
    this.host = host;
    this.target = target;
    this.nodes = nodes;
    this.workload = workload;
  }

  Host host() {
    return host;
  }

  private ClientView view(String node) {
    Optional<ServicesTarget> services = TargetAbilities.of(target).find(ServicesTarget.class);
    Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>();
    nodes.forEach((name, machine) -> {
      Map<String, HostPort> ports = new LinkedHashMap<>();
      for (Port port : services.map(own -> own.clientPorts(name)).orElseGet(target::ports)) {
        if (port.role() == Port.Role.CLIENT) {
          ports.put(port.name(), new HostPort(machine.address().getHostAddress(), port.number()));
        }
      }
      addresses.put(name, ports);
    });
    return new ClientView(node, workload, addresses);
  }

  /** Asks why the node cannot serve; empty if it can. */
  CompletableFuture<Optional<String>> unready(String node) {
    return ask("ready " + node, () -> Unready.ask(() -> ready(node)), NO_ANSWER);
  }

  private CompletionStage<Boolean> ready(String node) {
    try {
      return target
          .ready(view(node))
          .whenComplete((answer, problem) -> broken |= problem instanceof LinkageError);
    } catch (LinkageError e) {
      broken = true;
      return CompletableFuture.failedFuture(new IllegalStateException("the client fails: " + e));
    }
  }

  /** Returns whether the client's own classes failed to link during a readiness probe. */
  boolean isBroken() {
    return broken;
  }

  /** Asks the node for the leader of each group; an empty map if it does not answer in time. */
  CompletableFuture<Map<String, String>> leaders(String node) {
    return ask("leaders " + node, () -> target.leaders(view(node)), Map.of());
  }

  /** Begins the steps that follow a node's start. */
  void started(String node) {
    FreshTarget.described(target)
        .filter(DescribedTarget::hasStepsAfterStart)
        .ifPresent(file -> run("after start " + node, () -> file.started(view(node))));
  }

  /** Sends the request of an action, which has its own time limit. */
  CompletionStage<Boolean> send(String node, ClusterActions.Request request) {
    return CompletableFuture.completedFuture(view(node))
        .thenComposeAsync(view -> request.send(target, view), task -> run("action " + node, task));
  }

  /** Runs a task in a new thread, in which libraries find their classes by name. */
  private void run(String name, Runnable task) {
    ClassLoader classes = ServicesTarget.clientsOf(target).getClass().getClassLoader();
    host.run(
        name,
        () -> {
          Thread.currentThread().setContextClassLoader(classes);
          task.run();
        });
  }

  private <T> CompletableFuture<T> ask(
      String name, Supplier<CompletionStage<T>> question, T otherwise) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    run(
        name,
        () -> {
          try {
            question
                .get()
                .whenComplete(
                    (result, problem) -> answer.complete(problem == null ? result : otherwise));
          } catch (RuntimeException | LinkageError e) {
            LOG.debug("{} failed", name, e);
            answer.complete(otherwise);
          }
        });
    loop.after(ANSWER_NANOS, () -> answer.complete(otherwise));
    return answer;
  }

  void pause(long untilNanos) {
    host.pause();
    loop.after(untilNanos - loop.now(), host::resume);
  }

  /** Returns a client whose work is done by simulated threads. */
  Client client(int process, String node) {
    return new SimulatedClient(process, view(node));
  }

  private final class SimulatedClient implements Client, CheckedTarget.Witness {
    private final String name;
    private final Supplier<Client> create;
    private Client client;

    SimulatedClient(int process, ClientView view) {
      this.name = "client " + process;
      this.create = () -> target.client(process, view);
    }

    @Override
    public CompletionStage<Completion> invoke(Operation operation) {
      CompletableFuture<Completion> completion = new CompletableFuture<>();
      run(
          name,
          () -> {
            try {
              if (client == null) {
                client = create.get();
              }
              client
                  .invoke(operation)
                  .whenComplete((result, problem) -> {
                    if (problem == null) {
                      completion.complete(result);
                    } else {
                      completion.completeExceptionally(problem);
                    }
                  });
            } catch (RuntimeException | LinkageError e) {
              completion.completeExceptionally(e);
            }
          });
      return completion;
    }

    @Override
    public String lastExchange() {
      return client instanceof CheckedTarget.Witness witness ? witness.lastExchange() : "";
    }

    @Override
    public void close() {
      run(
          name + " ends",
          () -> {
            if (client != null) {
              client.close();
            }
          });
    }
  }
}
