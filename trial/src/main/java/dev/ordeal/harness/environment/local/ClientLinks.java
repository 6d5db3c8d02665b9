package dev.ordeal.harness.environment.local;

import dev.ordeal.harness.environment.LiveMembers;
import dev.ordeal.harness.environment.Unready;
import dev.ordeal.harness.environment.local.link.ConnectionProbe;
import dev.ordeal.harness.environment.local.link.ConnectionProbe.Outcome;
import dev.ordeal.harness.environment.local.link.LinkNetwork;
import dev.ordeal.harness.environment.local.link.LinkPlan;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to nodes as clients do, through the links for clients. */
final class ClientLinks {
  private static final Logger LOG = LoggerFactory.getLogger(ClientLinks.class);

  /** A paused node never answers, so queries need a limit. */
  private static final long ANSWER_MILLIS = 2_000;

  private static final Optional<String> NO_ANSWER = Optional.of("no answer within 2 s");

  private final Target target;
  private final String workload;
  private final LoopbackBlock block;
  private final LinkNetwork links;

  ClientLinks(Target target, String workload, LoopbackBlock block, LinkNetwork links) {
    this.target = target;
    this.workload = workload;
    this.block = block;
    this.links = links;
  }

  /** Returns where clients of a node find it and the others. */
  ClientView view(String node) {
    Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>();
    for (String each : block.nodes()) {
      Map<String, HostPort> ports = new LinkedHashMap<>();
      for (Port port : target.ports()) {
        if (port.role() == Port.Role.CLIENT) {
          ports.put(port.name(), LocalNodeView.hostPort(block.serve(node, each, port)));
        }
      }
      addresses.put(each, ports);
    }
    return new ClientView(node, workload, addresses);
  }

  /** Returns the address of a port of each node, in order. */
  Map<String, HostPort> addresses(String port) {
    Map<String, HostPort> addresses = new LinkedHashMap<>();
    block.nodes().forEach(node -> addresses.put(node, view(node).address(port)));
    return addresses;
  }

  /** Returns what changes the members of the cluster. */
  LiveMembers members() {
    return new LiveMembers(target, block.nodes(), this::view);
  }

  Client client(int process, String node) {
    return target.client(process, view(node));
  }

  /** Asks why the node cannot serve; empty if it can. */
  CompletableFuture<Optional<String>> unready(String node) {
    return ask(node, () -> Unready.ask(() -> target.ready(view(node))), NO_ANSWER);
  }

  /** Asks the node for its version; an empty text if it does not answer in time. */
  CompletableFuture<String> version(String node) {
    return ask(node, () -> target.version(view(node)), "");
  }

  /** Asks the node for the leader of each group; an empty map if it does not answer in time. */
  CompletableFuture<Map<String, String>> leaders(String node) {
    return ask(node, () -> target.leaders(view(node)), Map.of());
  }

  private static <T> CompletableFuture<T> ask(
      String node, Supplier<CompletionStage<T>> question, T otherwise) {
    CompletableFuture<T> answer;
    try {
      answer = question.get().toCompletableFuture().copy();
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    return answer
        .orTimeout(ANSWER_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(
            problem -> {
              LOG.debug("{} did not answer", node, problem);
              return otherwise;
            });
  }

  /** Tests whether each of these nodes answers a new connection on all of its client ports. */
  Map<String, Boolean> answering(List<String> nodes, Duration time) throws IOException {
    Map<String, Boolean> answering = new LinkedHashMap<>();
    List<LinkPlan> tried =
        links.links().stream()
            .filter(link -> link.direction().from().equals(LoopbackBlock.CLIENT))
            .filter(link -> nodes.contains(link.direction().to()))
            .toList();
    ConnectionProbe.through(tried, time)
        .forEach(
            (link, fate) ->
                answering.merge(
                    link.direction().to(), fate.outcome() == Outcome.ANSWERED, (a, b) -> a && b));
    return answering;
  }
}
