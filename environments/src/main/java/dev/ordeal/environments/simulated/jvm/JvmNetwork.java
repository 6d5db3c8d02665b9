package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.docker.compose.OtherServices;
import dev.ordeal.environments.simulated.machine.FaultyNetwork;
import dev.ordeal.environments.simulated.machine.MachineWorld;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import dev.ordeal.simulator.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Cuts and slows the links between the hosts of a simulation. */
final class JvmNetwork extends FaultyNetwork {
  private static final double MILLION = 1_000_000;

  private final Map<String, Host> hosts;
  private final List<Host> others = new ArrayList<>();
  private boolean wasDisordered;

  JvmNetwork(MachineWorld world, Map<String, Host> hosts) {
    super(world);
    this.hosts = hosts;
  }

  /**
   * Adds a service that is no node. As on Docker, it has the links of a node on the larger side of
   * each partition.
   */
  void addOther(Host host) {
    others.add(host);
  }

  private interface Change {
    void apply(Host from, Host to);
  }

  private void forEachLink(Change change) {
    for (Host from : hosts.values()) {
      for (Host to : hosts.values()) {
        if (from != to) {
          change.apply(from, to);
        }
      }
    }
  }

  @Override
  public void send(String from, String to, byte[] message, Destination destination) {
    hosts.get(from).network().probe(hosts.get(to).network(), () -> destination.arrive(message));
  }

  @Override
  public void cut(Grudge asked) {
    super.cut(asked);
    applyCuts();
    if (!others.isEmpty()) {
      cutOthersLike(OtherServices.beside(List.copyOf(hosts.keySet()), asked));
    }
  }

  @Override
  public void mend() {
    super.mend();
    applyCuts();
    hosts.keySet().stream().findFirst().ifPresent(this::cutOthersLike);
  }

  private void applyCuts() {
    forEachLink((from, to) -> setCut(from, to, !reaches(from.name(), to.name())));
  }

  private void cutOthersLike(String beside) {
    for (Host other : others) {
      hosts.forEach((node, host) -> {
        setCut(other, host, !reaches(beside, node));
        setCut(host, other, !reaches(node, beside));
      });
    }
  }

  private static void setCut(Host from, Host to, boolean cut) {
    if (from.network().isCut(to.network()) != cut) {
      from.network().setCut(to.network(), cut);
    }
  }

  @Override
  public void impair(Impairment asked) {
    super.impair(asked);
    wasDisordered |=
        asked.kind() == Impairment.Kind.DUPLICATE || asked.kind() == Impairment.Kind.REORDER;
    applyImpairments();
  }

  @Override
  public void unimpair(Impairment.Kind kind) {
    super.unimpair(kind);
    applyImpairments();
  }

  @Override
  public void end(Impairment asked) {
    super.end(asked);
    applyImpairments();
  }

  /** Returns a note if duplicate or reorder was injected but no node has sent UDP. */
  List<String> notes() {
    return wasDisordered
            && hosts.values().stream().noneMatch(host -> host.network().hasSentDatagrams())
        ? List.of("duplicate and reorder had no effect: TCP hides them, and no node has sent UDP")
        : List.of();
  }

  private void applyImpairments() {
    forEachLink((from, to) -> {
      Impairment delay = impairments().on(Impairment.Kind.DELAY, from.name(), to.name());
      int lost = impairments().perMillion(Impairment.Kind.LOSS, from.name(), to.name());
      from.network()
          .impair(
              to.network(),
              delay == null ? 0 : delay.nanos(),
              delay == null ? 0 : delay.jitterNanos(),
              lost / MILLION);
      Impairment reorder = impairments().on(Impairment.Kind.REORDER, from.name(), to.name());
      from.network()
          .disorder(
              to.network(),
              impairments().perMillion(Impairment.Kind.DUPLICATE, from.name(), to.name()) / MILLION,
              reorder == null ? 0 : reorder.perMillion() / MILLION,
              reorder == null ? 0 : reorder.nanos());
    });
  }
}
