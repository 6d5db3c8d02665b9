package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.docker.cluster.ClientRelays;
import dev.ordeal.environments.docker.cluster.CutLinks;
import dev.ordeal.environments.docker.cluster.Exec;
import dev.ordeal.environments.docker.cluster.ImpairedLinks;
import dev.ordeal.environments.docker.cluster.MachineClocks;
import dev.ordeal.environments.docker.cluster.NodeLogs;
import dev.ordeal.environments.docker.cluster.NodeNetwork;
import dev.ordeal.environments.docker.cluster.PacketRules;
import dev.ordeal.environments.docker.cluster.Parallel;
import dev.ordeal.environments.docker.cluster.ProbeSender;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The links between borrowed containers. A helper in each one's network namespace holds its packet
 * rules and receives probes. That namespace ends with the container's process, so each start needs
 * a new helper; until it has the rules, the other ends of the links enforce them.
 */
final class BorrowedLinks implements RealLinks.Cuts, RealLinks.Impairments {
  private static final Duration HELPER_LIMIT = Duration.ofSeconds(10);

  /** The maximum number of times that links are probed if nodes end or start during the probes. */
  private static final int ATTEMPTS = 4;

  private static final Effect DOWN =
      new Effect(Status.UNOBSERVED, "is down; its links are probed when it starts");

  /** The name and the port of probes. */
  record Probing(String trial, int port) {}

  private final List<Loan> loans;
  private final Probing probing;
  private final HelperContainers helpers;
  private final PacketRules rules;
  private final CutLinks cuts;
  private final ImpairedLinks impaired;

  /** The latest network of each node. */
  private final Map<String, NodeNetwork> all = new LinkedHashMap<>();

  /** The networks of the nodes that run. */
  private final Map<String, NodeNetwork> present = new LinkedHashMap<>();

  /** The start time of each running node. */
  private Map<String, String> started = Map.of();

  /** The services that are not nodes, and that some partition has cut from a node. */
  private final Set<String> cutServices = new TreeSet<>();

  /** The services that reach all nodes in a partition, as clients do, unless they are nodes. */
  private final List<String> uncut;

  private boolean isClosed;

  /** Starts a helper for each container. */
  BorrowedLinks(
      List<Loan> loans,
      Probing probing,
      HelperContainers helpers,
      Executor workers,
      Optional<ClientRelays> clients,
      List<String> uncut) {
    this.uncut = uncut;
    this.loans = loans;
    this.probing = probing;
    this.helpers = helpers;
    ProbeSender probes = new ProbeSender(probing.trial, present, workers, this::route);
    rules = new PacketRules(all, workers);
    cuts = new CutLinks(present.keySet(), rules, probes, workers, clients);
    impaired = new ImpairedLinks(present.keySet(), rules, probes, MachineClocks.SAME, workers);
    started = running();
    Parallel.each(workers, loans, this::attach)
        .forEach((loan, network) -> all.put(loan.node(), network));
    present.putAll(all);
  }

  private Optional<String> route(String from, String to) {
    return addresses(to).entrySet().stream()
        .filter(each -> addresses(from).containsKey(each.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private Map<String, String> addresses(String node) {
    return loans.stream()
        .filter(loan -> loan.node().equals(node))
        .findFirst()
        .orElseThrow()
        .addresses();
  }

  synchronized NodeNetwork any() {
    return all.values().iterator().next();
  }

  private NodeNetwork attach(Loan loan) {
    String port = Integer.toString(probing.port);
    String helper =
        helpers.inside(loan.container(), loan.node(), List.of(NodeNetwork.PROGRAM, "hold", port));
    List<String> addresses = new ArrayList<>(loan.addresses().values());

    NodeNetwork network =
        new NodeNetwork(
            new Exec(loan.client()), loan.node(), helper, addresses, probing.port, Map.of());
    if (!network.awaitAccepts(probing.port, HELPER_LIMIT)) {
      throw new IllegalStateException(
          "the helper in the network of %s does not answer: %s"
              .formatted(loan.name(), new NodeLogs(loan.client()).lastLine(helper)));
    }
    return network;
  }

  private Map<String, String> running() {
    Map<String, String> running = new HashMap<>();
    loans.forEach(loan -> loan.started().ifPresent(time -> running.put(loan.node(), time)));
    return running;
  }

  /** Brings helpers and rules up to date with the nodes that have ended or started. */
  synchronized void follow() {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    Map<String, String> now = running();
    if (now.equals(started)) {
      return;
    }
    present.clear();
    for (Loan loan : loans) {
      String node = loan.node();
      if (now.containsKey(node) && !now.get(node).equals(started.get(node)) && !reattach(loan)) {
        now.remove(node);
      }
      if (now.containsKey(node)) {
        present.put(node, all.get(node));
      }
    }
    started = now;
    rules.only(present.keySet());
  }

  /** Returns false if the container has ended again. */
  private boolean reattach(Loan loan) {
    try {
      NodeNetwork next = attach(loan);
      rules.applyTo(next);
      helpers.remove(all.put(loan.node(), next).container());
      return true;
    } catch (RuntimeException e) {
      if (loan.started().isPresent()) {
        throw e;
      }
      return false;
    }
  }

  /** Starts a container; if its links have faults, returns what probes show of them. */
  synchronized Optional<Effect> start(Loan loan, Optional<Runnable> byCompose) {
    follow();
    loan.start(helpers, byCompose);
    follow();
    List<Evidence> seen = new ArrayList<>();
    if (!rules.grudge().deaf().isEmpty()) {
      seen.add(cut(rules.grudge()));
    }
    rules.impairments().forEach(impairment -> seen.add(begin(impairment)));
    return seen.stream()
        .flatMap(evidence -> Optional.ofNullable(evidence.effects().get(loan.node())).stream())
        .reduce(Effect::and);
  }

  @Override
  public Evidence cut(Grudge grudge) {
    return observed(loans.stream().map(Loan::node).toList(), () -> cutWithServices(grudge));
  }

  private Evidence cutWithServices(Grudge grudge) {
    List<PacketRules.Cut> others =
        OtherServices.cuts(loans, grudge).stream()
            .filter(cut -> !uncut.contains(cut.service()))
            .toList();
    others.forEach(cut -> cutServices.add(cut.service()));
    rules.alsoCut(others);
    Map<String, Effect> effects = new LinkedHashMap<>(cuts.cut(grudge).effects());
    others.stream()
        .filter(cut -> present.containsKey(cut.node()))
        .collect(Collectors.groupingBy(PacketRules.Cut::node))
        .forEach((node, own) ->
            effects.merge(node, OtherServices.observe(present.get(node), own), Effect::and));
    return new Evidence(effects);
  }

  /** Says which other services the partitions concerned, if any. */
  synchronized Optional<String> note() {
    return cutServices.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "partitions also cut nodes off from these services: " + String.join(", ", cutServices));
  }

  @Override
  public Evidence begin(Impairment impairment) {
    return observed(impairment.nodes(), () -> impaired.begin(impairment));
  }

  @Override
  public Evidence end(Impairment impairment) {
    return observed(impairment.nodes(), () -> impaired.end(impairment));
  }

  /**
   * Makes a change, and repeats it if a node ended or started meanwhile, because probes that a
   * dying node missed prove nothing.
   */
  private synchronized Evidence observed(Iterable<String> nodes, Supplier<Evidence> change) {
    for (int attempt = 1; ; attempt++) {
      follow();
      Map<String, Effect> seen = change.get().effects();
      if (attempt == ATTEMPTS || running().equals(started)) {
        Map<String, Effect> effects = new LinkedHashMap<>();
        nodes.forEach(node -> effects.put(node, present.containsKey(node) ? seen.get(node) : DOWN));
        return new Evidence(effects);
      }
    }
  }

  /** Waits for the current change, and refuses later ones. */
  synchronized void close() {
    isClosed = true;
  }
}
