package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.NodeNetwork;
import dev.ordeal.environments.docker.cluster.PacketRules.Cut;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Grudge;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The containers of the nodes' Compose project that are not nodes, such as Sentinels or Patroni's
 * etcd. In a partition they have the links of a node on the larger side; if they reached every
 * node, they would never start a failover. The nodes hold all rules, so these containers are not
 * touched.
 */
public final class OtherServices {
  private static final int PROBES = 3;

  private OtherServices() {}

  /** Returns the links that a grudge cuts, to the containers that run now. */
  static List<Cut> cuts(List<Loan> loans, Grudge grudge) {
    if (grudge.deaf().isEmpty()) {
      return List.of();
    }
    String beside = beside(loans.stream().map(Loan::node).toList(), grudge);
    List<Cut> cuts = new ArrayList<>();
    for (Container other : running(loans)) {
      for (Loan loan : loans) {
        boolean isDeaf = !grudge.reaches(beside, loan.node());
        boolean isMute = !grudge.reaches(loan.node(), beside);
        other
            .getNetworkSettings()
            .getNetworks()
            .forEach((name, network) -> {
              String address = Objects.toString(network.getIpAddress(), "");
              if ((isDeaf || isMute) && loan.addresses().containsKey(name) && !address.isEmpty()) {
                cuts.add(
                    new Cut(
                        loan.node(),
                        other.getLabels().get(ProjectContainers.SERVICE),
                        address,
                        isDeaf,
                        isMute));
              }
            });
      }
    }
    return cuts;
  }

  private static List<Container> running(List<Loan> loans) {
    DockerClient client = loans.get(0).client();
    List<String> nodes = loans.stream().map(loan -> loan.inspect().getId()).toList();
    return loans.stream()
        .flatMap(loan ->
            Stream.ofNullable(
                loan.inspect().getConfig().getLabels().get(ProjectContainers.PROJECT)))
        .distinct()
        .flatMap(project ->
            client
                .listContainersCmd()
                .withLabelFilter(
                    List.of(ProjectContainers.PROJECT + "=" + project, ProjectContainers.SERVICE))
                .exec()
                .stream())
        .filter(each -> !nodes.contains(each.getId()))
        .sorted(Comparator.comparing(DockerCleanup::name))
        .toList();
  }

  /**
   * Returns the node that most nodes hear. Of two equal sides, it is on the one that the fault does
   * not aim at. A grudge names its aim first, or last if it cuts clients too.
   */
  public static String beside(List<String> nodes, Grudge grudge) {
    List<String> order = List.copyOf(grudge.deaf().keySet());
    boolean aimIsLast =
        grudge.deaf().values().stream().flatMap(Set::stream).anyMatch(Grudge::isClients);
    return Collections.max(
        nodes,
        Comparator.comparingLong((String node) ->
                nodes.stream().filter(other -> grudge.reaches(node, other)).count())
            .thenComparingInt(node -> aimIsLast ? -order.indexOf(node) : order.indexOf(node)));
  }

  /**
   * Observes one node's cuts. A service has no helper, so the evidence is that the node's probes do
   * not leave it, and the kernel's count of the packets that it has dropped from the service.
   */
  static Effect observe(NodeNetwork network, List<Cut> cuts) {
    try {
      Map<String, Integer> sent =
          network.send(
              "others", PROBES, cuts.stream().filter(Cut::isMute).map(Cut::address).toList());
      Map<String, Long> dropped = network.heard("others").dropped();
      return cuts.stream().map(cut -> judge(cut, sent, dropped)).reduce(Effect::and).orElseThrow();
    } catch (RuntimeException e) {
      return new Effect(
          Status.REFUSED, "its links to other services cannot be observed: " + EngineError.of(e));
    }
  }

  private static Effect judge(Cut cut, Map<String, Integer> sent, Map<String, Long> dropped) {
    List<String> seen = new ArrayList<>();
    boolean holds = true;
    if (cut.isMute()) {
      holds = sent.get(cut.address()) == 0;
      seen.add("%d of %d probes left".formatted(sent.get(cut.address()), PROBES));
    }
    if (cut.isDeaf()) {
      boolean hasRule = dropped.containsKey(cut.address());
      holds &= hasRule;
      seen.add(hasRule ? dropped.get(cut.address()) + " packets dropped" : "no rule");
    }
    return new Effect(
        holds ? Status.INSTALLED : Status.REFUSED,
        "%scut from %s at %s (%s)"
            .formatted(holds ? "" : "not ", cut.service(), cut.address(), String.join(", ", seen)));
  }
}
